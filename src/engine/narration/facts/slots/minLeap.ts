/*
 * Detects when Min jumps over several slots at once. Min usually advances by one slot with each
 * request, which needs no comment. A jump means that something had been holding Min back, so both
 * the caption and the timeline report it.
 */

import type { Address } from '#simulator/address';
import type { Micros } from '#simulator/time';
import { listLagsBetween } from '../../../history/lagTrace.ts';
import { getStanding, listBetween } from '../../../history/traceQueries.ts';
import { getRequestedAt } from '../openRound.ts';
import type { RunSource } from '../recentEvents.ts';

export interface MinMove {
  readonly server: Address;
  readonly eventIndex: number;
  readonly time: Micros;
  /**
   * The highest garbage-collection point (Min) of any server just before this server raised its
   * own.
   */
  readonly from: number;
  readonly to: number;
}

/**
 * Returns the first change that takes the garbage-collection point (Min) past several slots at
 * once. Two messages that arrive at the same instant may each raise Min by a single slot, so
 * simultaneous changes count together.
 */
export function findMinLeap(moves: readonly MinMove[]): MinMove | undefined {
  return moves.find((move) => {
    const firstOfInstant = moves.find(({ time }) => time === move.time) ?? move;
    return move.to > firstOfInstant.from + 1;
  });
}

/**
 * Looks between the events `first` and `last` for a server that garbage-collects several slots at
 * once after some server has been lagging. Returns that server's last garbage collection in the
 * range, or undefined if there is no such server.
 */
export function findLeapAfterLag(
  source: RunSource,
  first: number,
  last: number,
): MinMove | undefined {
  const { trace } = source;
  const moves = listMinMoves(source, first, last);
  const leap = findMinLeap(moves);
  if (!leap) return undefined;
  const requestedAt = getRequestedAt(trace, leap.eventIndex);
  const previousRequestAt = getRequestedAt(trace, Math.max(0, requestedAt - 1));
  const followsLag = listLagsBetween(trace, previousRequestAt, leap.eventIndex).length > 0;
  return followsLag ? moves.findLast(({ server }) => server === leap.server) : undefined;
}

function listMinMoves(source: RunSource, first: number, last: number): readonly MinMove[] {
  return listBetween(source.trace.notables, first, last)
    .filter(({ kind }) => kind === 'forget')
    .map(({ server, eventIndex }) => ({
      server,
      eventIndex,
      time: source.records.eventAt(eventIndex)?.at ?? 0,
      from: getStanding(source, eventIndex - 1).min,
      to: getStanding(source, eventIndex).min,
    }));
}
