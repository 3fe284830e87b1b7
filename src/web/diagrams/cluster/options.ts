/*
 * The options of the cluster diagram, for slides and for the sandbox. A slide shows one prepared
 * step, so it shows as much detail as it can. The sandbox can show any moment of any run, so it
 * shows less, and keeps elements in place as the run goes on. Apart from the positions of the
 * nodes, these options are the only differences between the two.
 */

import type { Density } from './types.ts';

export interface ClusterOptions {
  /**
   * Whether a proposer's card avoids mentioning a rival's higher ballot until the proposer has been
   * rejected.
   */
  readonly omitsRivalry: boolean;
  /**
   * Whether a server that has forgotten the slot still shows the value that it last held. This is
   * off in lessons, which ask the user what has been forgotten.
   */
  readonly showsForgottenValue: boolean;
  /**
   * Whether identical replies from several servers to one server share a label. Otherwise each
   * sender's reply has its own label.
   */
  readonly sharesReplyPills: boolean;

  /** Where the slot is named: on each server's card, or in a title above the diagram. */
  readonly slotLabelPlace: 'cards' | 'title';
  /**
   * Whether, while some servers are highlighted, the cards of the other servers lose their dark
   * heading bars.
   */
  readonly mutesOtherServers: boolean;
  /** Whether a legend under the diagram explains its symbols. */
  readonly hasKey: boolean;

  /**
   * What determines which of two parallel routes an arrow takes in a cluster of up to three
   * servers: the message's importance or its direction. With `direction`, a reply does not push the
   * other arrow aside.
   */
  readonly triangleRoutes: 'importance' | 'direction';

  /**
   * The maximum number of message groups, such as broadcasts, that get a label. With more labels,
   * nothing in the diagram would stand out.
   */
  readonly maxPills: number;
  /**
   * Whether a message that the caption does not refer to may bend its arrow or shorten its label in
   * order to get a label at all.
   */
  readonly insistsOnPills: boolean;
  /**
   * The number of arrows above which the diagram counts as crowded. The layout then first tries to
   * place each label without rerouting its arrow. In a crowded diagram another route is no clearer,
   * and searching all routes would slow down every step.
   */
  readonly maxSparseArrows: number;
  /**
   * Whether a broadcast's single label goes on whichever of its arrows is clearest, and also covers
   * the copies that a partition stopped.
   */
  readonly sharesBroadcastPills: boolean;
  /**
   * Whether, when there are few messages, each message gets its own label if it fits, even if that
   * repeats another label.
   */
  readonly repeatsPills: boolean;
  /**
   * Whether faint messages, which only give context for the current step, get labels in the space
   * that is left.
   */
  readonly labelsPaleMessages: boolean;
  /**
   * Whether a delivered message's label may be plain text above its arrow, without a filled
   * background.
   */
  readonly allowsPlainLabels: boolean;

  /**
   * How far the outline around a quorum narrows between its servers when a partition's line is
   * drawn, in em.
   */
  readonly quorumWaist: number;
  /**
   * Whether a quorum's label counts as ambiguous when a partition's line is drawn, because it could
   * describe one side of the partition. An ambiguous label names the quorum's servers, unless it is
   * inside their outline.
   */
  readonly partitionCountsAsGround: boolean;
  /**
   * Whether a quorum's label avoids the middle of each arrow, where it would be mistaken for that
   * arrow's label.
   */
  readonly reservesArrowMiddles: boolean;

  /**
   * The maximum number of links between servers for the diagram to draw the idle ones, which carry
   * no message. With more links, those lines would clutter the diagram.
   */
  readonly maxIdleLinks: number;
  /**
   * Whether links between neighbouring servers, and cut links, stay drawn as labels and messages
   * come and go.
   */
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
