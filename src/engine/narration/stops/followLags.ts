/*
 * Tracks which servers are behind while the run is simulated ahead to find where playback should
 * pause. The trace (the index of what has happened) covers only recorded events, so this file
 * continues its records of missed slots through the simulated ones.
 */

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
  /** Returns the missed slots of each server that can reach a majority and can still learn them. */
  listMissedSlots(): readonly MissedSlots[];
}

/**
 * How many earlier messages, proposals and decisions are read when tracking starts in the middle of
 * a run. Only recent ones can still cause a server to fall behind.
 */
const MAX_EARLIER = 200;

/**
 * Tracks which decided slots each server has missed, through consecutive steps that may be only
 * simulated. The first step must directly follow a recorded event.
 */
export interface LagFollower {
  /**
   * Advances to the next step, and returns which slots the servers had missed just before it. The
   * result is valid until the next call.
   */
  getLagsBefore(step: BranchStep): StepLags;
  /**
   * Returns the slots that a server missed the last time that it fell behind, before the latest
   * step.
   */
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
