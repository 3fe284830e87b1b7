/* Stops are also found among simulated events, which are in no trace, so the trace's lags are continued through them. */

import { sort } from 'd3-array';
import type { Address } from '#simulator/address';
import type { BranchStep } from '../../history/branch.ts';
import {
  createLagTracer,
  findLatestLag,
  type LagTracer,
  listLagsBetween,
  type TimedHappening,
} from '../../history/lagTrace.ts';
import type { RunTrace } from '../../history/runTrace.ts';
import { findDecisions, findProposals } from '../../history/slotTrace.ts';
import { countSlotEvents } from '../../history/traceQueries.ts';
import { getNotableKind } from '../../history/visibleChanges.ts';
import { listConnected } from '../../snapshot/connectedServers.ts';
import { findLostSlot } from '../../snapshot/missingSlots.ts';

/** The slots that a server has missed and has yet to learn, in ascending order. */
export interface MissedSlots {
  readonly server: Address;
  readonly missing: readonly number[];
}

/** Which decided slots each server has missed, just before one step. */
export interface StepLags {
  lacks(server: Address, slot: number): boolean;
  /** The missed slots of each connected server that can still learn them. */
  listMissedSlots(): readonly MissedSlots[];
}

/** How many earlier messages and slot events are read. Only a recent one can still leave a server behind. */
const MAX_EARLIER = 200;

/** Follows the servers' lags through consecutive steps, of which the first follows an event of the trace. */
export interface LagFollower {
  /** Moves on to the next step. The result holds until the next call. */
  getLagsBefore(step: BranchStep): StepLags;
  /** The slots that a server missed the last time that it fell behind, before the latest step. */
  listLatestMissed(server: Address): readonly number[];
}

export function followLags(trace: RunTrace): LagFollower {
  let start = 0;
  let tracer: LagTracer | undefined;
  let previous: BranchStep | undefined;
  const slotEvents: TimedHappening[] = [];

  function begin({ before, eventIndex }: BranchStep): LagTracer {
    const at = eventIndex - 1;
    start = at;
    const count = countSlotEvents(trace.slotEvents, at);
    slotEvents.push(...trace.slotEvents.slice(Math.max(0, count - MAX_EARLIER), count));
    const messages = trace.messages
      .slice(Math.max(0, before.world.sent - MAX_EARLIER), before.world.sent)
      .filter(({ endEventIndex }) => endEventIndex !== null && endEventIndex <= at);
    return createLagTracer(before, at, { lags: listLagsBetween(trace, at, at), messages });
  }

  function pass(step: BranchStep): void {
    // This runs for every simulated event, and spreading the step is many times slower.
    const { eventIndex, event, outcome, before, after } = step;
    const notables = outcome.explanations.flatMap(({ rule }) => getNotableKind(rule) ?? []);
    const marked = { eventIndex, event, outcome, before, after, notables, changesNetwork: false };
    const decisions = notables.includes('decide') ? findDecisions(marked) : [];
    for (const one of [...findProposals(marked), ...decisions])
      slotEvents.push({ ...one, eventIndex });
    tracer?.append(marked, decisions, { messages: [], slotEvents });
  }

  function getLagsBefore(step: BranchStep): StepLags {
    tracer ??= begin(step);
    if (previous) pass(previous);
    previous = step;
    const { getLacking } = tracer;
    return {
      lacks: (server, slot) => getLacking(server).has(slot),
      listMissedSlots: () =>
        listConnected(step.before)
          .filter(
            (server) => getLacking(server).size > 0 && findLostSlot(step.before, server) === null,
          )
          .map((server) => ({ server, missing: sort(getLacking(server)) })),
    };
  }

  function listLatestMissed(server: Address): readonly number[] {
    const lag =
      tracer?.getLags().findLast((one) => one.server === server) ??
      findLatestLag(trace, server, start);
    return [...new Set(lag?.missed.map(({ slot }) => slot))];
  }

  return { getLagsBefore, listLatestMissed };
}
