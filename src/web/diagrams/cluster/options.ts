/*
 * A slide shows one prepared step, and says all that it can. The sandbox shows any moment of any
 * run, so it says less, and keeps things in place as the run goes on. These options are all that
 * differs between the two, apart from where the nodes stand.
 */

import type { Density } from './types.ts';

export interface ClusterOptions {
  /** A proposer says nothing of a higher ballot until it has been rejected. */
  readonly omitsRivalry: boolean;
  /** A forgotten slot keeps the value that its server last held. Lessons ask what is gone. */
  readonly showsForgottenValue: boolean;
  /** Equal replies to one server share a pill. Otherwise each server answers for itself. */
  readonly sharesReplyPills: boolean;

  /** Where the slot is named: on each card, or in a title above the picture. */
  readonly slotLabelPlace: 'cards' | 'title';
  /** The servers that the caption does not point at lose their dark heads. */
  readonly mutesOtherServers: boolean;
  /** A line under the picture explains its signs. */
  readonly hasKey: boolean;

  /** What decides an arrow's route in a triangle of cards. By direction, a reply pushes no arrow aside. */
  readonly triangleRoutes: 'importance' | 'direction';

  /** How many groups of messages may have a pill. More leave the picture without a focus. */
  readonly maxPills: number;
  /** A message that the caption does not cite may also bend its arrow or shorten its pill. */
  readonly insistsOnPills: boolean;
  /** Among more arrows than these, another route is no clearer, and searching them all would slow each step. */
  readonly maxSparseArrows: number;
  /** One pill may stand for a whole broadcast, on whichever arrow it reads best. */
  readonly sharesBroadcastPills: boolean;
  /** With few messages, each has a pill of its own where there is room. */
  readonly repeatsPills: boolean;
  /** Pale messages are the context of a step, and get pills in the room that is left. */
  readonly labelsPaleMessages: boolean;
  /** A landed message's label may be plain text along its arrow. */
  readonly allowsPlainLabels: boolean;

  /** Beside a partition's line, a quorum's outline narrows by this many em between its members. */
  readonly quorumWaist: number;
  /** Beside a partition's line, a quorum's label names the members unless it stands on their ground. */
  readonly partitionCountsAsGround: boolean;
  /** A quorum's label keeps off the middle of each arrow, where it would read as that arrow's label. */
  readonly reservesArrowMiddles: boolean;

  /** More idle links than these only clutter the picture. */
  readonly maxIdleLinks: number;
  /** Links between neighbours, and cut links, stay drawn as labels and messages come and go. */
  readonly keepsLinks: boolean;
}

export const CLUSTER_OPTIONS: Readonly<Record<Density, ClusterOptions>> = {
  presentation: {
    omitsRivalry: true,
    showsForgottenValue: false,
    sharesReplyPills: false,
    slotLabelPlace: 'cards',
    mutesOtherServers: true,
    hasKey: false,
    triangleRoutes: 'importance',
    maxPills: 16,
    insistsOnPills: true,
    maxSparseArrows: Number.POSITIVE_INFINITY,
    sharesBroadcastPills: false,
    repeatsPills: true,
    labelsPaleMessages: true,
    allowsPlainLabels: false,
    quorumWaist: 1.3,
    partitionCountsAsGround: true,
    reservesArrowMiddles: false,
    maxIdleLinks: 4,
    keepsLinks: false,
  },
  compact: {
    omitsRivalry: false,
    showsForgottenValue: true,
    sharesReplyPills: true,
    slotLabelPlace: 'title',
    mutesOtherServers: false,
    hasKey: true,
    triangleRoutes: 'direction',
    maxPills: 4,
    insistsOnPills: false,
    maxSparseArrows: 6,
    sharesBroadcastPills: true,
    repeatsPills: false,
    labelsPaleMessages: false,
    allowsPlainLabels: true,
    quorumWaist: 0,
    partitionCountsAsGround: false,
    reservesArrowMiddles: true,
    maxIdleLinks: 10,
    keepsLinks: true,
  },
};
