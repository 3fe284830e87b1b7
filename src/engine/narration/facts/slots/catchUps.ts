/*
 * Queries on the periods in which a server is behind and catches up on missed slots. The captions,
 * the timeline's columns and the pacing of playback all use them.
 */

import { bisectLeft, bisectRight, sort } from 'd3-array';
import { getMessageCategory } from '#protocols/registry/messages';
import type { Address } from '#simulator/address';
import {
  findLatestLag,
  type Lag,
  type LearnedSlot,
  listLagsBetween,
} from '../../../history/lagTrace.ts';
import type { RunTrace } from '../../../history/runTrace.ts';
import type { DecisionEvent } from '../../../history/slotTrace.ts';
import { countSlotEvents, type Position } from '../../../history/traceQueries.ts';
import { listConnected } from '../../../snapshot/connectedServers.ts';
import { findLostSlot } from '../../../snapshot/missingSlots.ts';

/** The decided slots that a server has missed, and how far it has come in learning them. */
export interface CatchUp {
  readonly server: Address;
  /**
   * Whether the server was restarted or resumed, or the network changed, while the server was
   * behind.
   */
  readonly followsRepair: boolean;
  /**
   * The event of the latest repair while the server was behind. If there was no repair, the event
   * at which it fell behind.
   */
  readonly since: number;
  /** The slots that the server has missed, in ascending order. */
  readonly missed: readonly number[];
  /** The missed slots that the server has learned so far. */
  readonly decisions: readonly LearnedSlot[];
  /**
   * The event at which the server had learned every missed slot. It is null while the server still
   * lacks any of them.
   */
  readonly until: number | null;
  /** A slot that the server can no longer learn, because the others have forgotten it. */
  readonly lostSlot: number | null;
}

const MAX_SHORT_CATCH_UP = 3;

/**
 * Whether a server that catches up on this many slots has missed enough for a summary. All its
 * slots then share one timeline column, one pause in playback and one caption.
 */
export const isLongCatchUp = (slotCount: number): boolean => slotCount > MAX_SHORT_CATCH_UP;

/**
 * If a server learned this decision late, returns the period (lag) during which it was behind.
 * Returns null if it learned the decision in the normal way.
 */
export function findLagOf(
  trace: RunTrace,
  { server, slot, eventIndex }: DecisionEvent,
): Lag | null {
  const lag = findLatestLag(trace, server, eventIndex);
  return lag?.learned.findLast((one) => one.slot === slot)?.eventIndex === eventIndex ? lag : null;
}

export const listOpenLags = ({ trace, eventIndex }: Omit<Position, 'snapshot'>): readonly Lag[] =>
  listLagsBetween(trace, eventIndex, eventIndex).filter(({ closedAt }) => closedAt === null);

/**
 * Caches the result of `listCatchUps` for each snapshot, because playback and the caption request
 * it on every frame.
 */
const CATCH_UPS = new WeakMap<Position['snapshot'], readonly CatchUp[]>();

/**
 * For each replica that can reach a majority, returns the latest period in which it had to catch up
 * on missed slots, whether or not it has finished.
 */
export function listCatchUps(position: Position): readonly CatchUp[] {
  const { snapshot } = position;
  const catchUps =
    CATCH_UPS.get(snapshot) ??
    listConnected(snapshot).flatMap((server) => findCatchUp(position, server) ?? []);
  CATCH_UPS.set(snapshot, catchUps);
  return catchUps;
}

export const isInProgress = ({ until, lostSlot }: CatchUp): boolean =>
  until === null && lostSlot === null;

export const awaitsLongCatchUp = (position: Position): boolean =>
  listCatchUps(position).some(
    (one) => one.followsRepair && isInProgress(one) && isLongCatchUp(one.missed.length),
  );

/** How a server got the slots that it had missed. */
export interface CatchUpSource {
  /**
   * Whether the server was sent the missed decisions, learned them by running its own rounds, or
   * did some of each.
   */
  readonly kind: 'decisions' | 'rounds' | 'mixed';
  /**
   * The server whose decisions or promises supplied all the missed values. It is null unless they
   * all came from one other server.
   */
  readonly server: Address | null;
}

export function findCatchUpSource(
  { trace }: Pick<Position, 'trace'>,
  { server, decisions }: CatchUp,
): CatchUpSource {
  function isOwnRound({ causeId }: LearnedSlot): boolean {
    const cause = trace.messages[(causeId ?? 0) - 1];
    return cause !== undefined && getMessageCategory(cause.message) === 'accepted';
  }
  const roundCount = decisions.filter(isOwnRound).length;
  if (roundCount > 0 && roundCount < decisions.length) return { kind: 'mixed', server: null };
  const [sender, otherSender] = [...new Set(decisions.map(({ report }) => report?.from ?? server))];
  const hasOneSender = sender !== undefined && sender !== server && otherSender === undefined;
  return { kind: roundCount > 0 ? 'rounds' : 'decisions', server: hasOneSender ? sender : null };
}

function findCatchUp({ trace, eventIndex, snapshot }: Position, server: Address): CatchUp | null {
  const lag = findLatestLag(trace, server, eventIndex);
  if (!lag) return null;
  const { actions, slotEvents } = trace;
  const isRepair = (at: number): boolean =>
    slotEvents
      .slice(countSlotEvents(slotEvents, at - 1), countSlotEvents(slotEvents, at))
      .some((one) =>
        one.kind === 'restart' || one.kind === 'resume'
          ? one.server === server
          : one.kind === 'network',
      );
  const repairedAt = actions
    .slice(bisectLeft(actions, lag.openedAt), bisectRight(actions, lag.closedAt ?? eventIndex))
    .findLast(isRepair);
  return {
    server,
    followsRepair: repairedAt !== undefined,
    since: repairedAt ?? lag.openedAt,
    missed: sort(new Set(lag.missed.map(({ slot }) => slot))),
    decisions: lag.learned,
    until: lag.closedAt,
    lostSlot: findLostSlot(snapshot, server),
  };
}
