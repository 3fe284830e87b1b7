import { recordFacts } from '../../check/recordFacts';
import { getInspector } from '../../cluster/inspectors';
import { getClusterKernel } from '../../cluster/kernels';
import type { Value } from '../../paxos/value';
import type { ProtocolName } from '../../protocol-api/settings';
import type { ClusterEvent } from '../../protocol-api/world';
import type { ComparedVariantInfo, RoleActivity } from '../../protocols/protocolInspector';
import { PROTOCOL_NAMES } from '../../protocols/registry';
import type { ClusterSettings, Scenario } from '../../scenario/format';
import { createRun, type Snapshot } from '../../scenario/run';
import { ImpossibleEvent } from '../../sim/events';
import type { Micros } from '../../sim/time';
import { getCountersAt, type RunCounters } from '../facts/counters';
import { createRunTraceBuilder, type RunTrace } from '../history/runTrace';
import { getChosenLog, getFirstElectionTime, getRoleActivity } from '../views/roleActivity';
import { withProtocol } from './switchProtocol';
import { translateEventToProtocol } from './translateEvent';

/** A protocol variant that a run can be compared with. */
export interface ComparedVariant extends ComparedVariantInfo {
  readonly protocol: ProtocolName;
}

/**
 * The variants compared in the CS 505 lecture slides: contention, a stable leader, random backoff,
 * and no remedy at all.
 */
export const COMPARED_VARIANTS: readonly ComparedVariant[] = PROTOCOL_NAMES.flatMap((protocol) =>
  getInspector(protocol).comparedVariants.map((variant) => ({ ...variant, protocol })),
);

export function usesVariant(
  { protocol, preemption }: ClusterSettings,
  variant: ComparedVariant,
): boolean {
  if (protocol !== variant.protocol) return false;
  const isOnlyOne = COMPARED_VARIANTS.filter((one) => one.protocol === protocol).length === 1;
  return isOnlyOne || preemption === variant.preemption;
}

/** The current run up to the cursor. */
export interface ComparisonInput {
  readonly scenario: Scenario;
  /** The script's and the user's actions, in order. */
  readonly actions: readonly ClusterEvent[];
  readonly until: Micros;
}

export interface ComparisonResult {
  readonly variant: ComparedVariant;
  readonly counters: RunCounters;
  /** Completed client calls. `calls` counts all of them, including queued ones. */
  readonly answered: number;
  readonly calls: number;
  /** Over completed calls; null if there are none. */
  readonly meanWait: Micros | null;
  /** The chosen value of each slot, starting at the first; null where there is none. */
  readonly log: readonly (Value | null)[];
  readonly roleActivity: RoleActivity;
  /** When a server first ran for leader; null if none did. */
  readonly firstElection: Micros | null;
  /** Includes outstanding calls. */
  readonly longestWait: Micros;
  /** The number of actions that do not apply to this variant. */
  readonly skippedActions: number;
  /** The virtual time reached. Earlier than the original run's if the event limit was hit. */
  readonly until: Micros;
}

export function getClientWaitStats(
  { facts, world }: Pick<Snapshot, 'facts' | 'world'>,
  until: Micros,
) {
  const { calls } = facts;
  const waits = calls.map(({ calledAt, returnedAt }) => (returnedAt ?? until) - calledAt);
  const answered = calls.flatMap(({ calledAt, returnedAt }) =>
    returnedAt === null ? [] : [returnedAt - calledAt],
  );
  const queued = world.clerks.reduce((n, { state }) => n + (state?.context.queue.size ?? 0), 0);
  return {
    calls: calls.length + queued,
    answered: answered.length,
    meanWait: answered.length === 0 ? null : mean(answered),
    longestWait: waits.reduce((longest, wait) => Math.max(longest, wait), 0),
  };
}

const mean = (waits: readonly Micros[]): Micros =>
  Math.round(waits.reduce((sum, wait) => sum + wait, 0) / waits.length);

export function getRunStatistics(
  trace: RunTrace,
  snapshot: Snapshot,
  eventIndex: number,
  until: Micros,
) {
  return {
    counters: getCountersAt(trace, snapshot.facts, eventIndex),
    ...getClientWaitStats(snapshot, until),
    log: getChosenLog(snapshot),
    roleActivity: getRoleActivity(trace, snapshot, eventIndex),
    firstElection: getFirstElectionTime(trace, eventIndex),
  };
}

/** An incremental replay under one variant. */
export interface VariantRun {
  /** Simulates up to `events` more events. Returns null until the replay has finished. */
  advance(events: number): ComparisonResult | null;
}

export const MAX_EVENTS = 100_000;

/**
 * Replays the same client calls, faults and network conditions, with the same times and seed, under
 * another protocol or policy. Safety checks are skipped: the statistics do not need them, and they
 * would be most of the work.
 */
export function startVariantRun(
  { scenario, actions, until }: ComparisonInput,
  variant: ComparedVariant,
  maxEvents = MAX_EVENTS,
): VariantRun {
  const changed = withProtocol({ ...scenario, script: [], origin: [] }, variant);
  // Manual deliveries cannot be repeated, because the messages differ.
  const cluster: ClusterSettings = { ...changed.cluster, delivery: 'auto' };
  const kernel = getClusterKernel(cluster);
  const run = createRun({ ...changed, cluster });
  const { initial } = run;
  const log = createRunTraceBuilder(run);
  let { world, facts }: Pick<Snapshot, 'world' | 'facts'> = initial;
  const servers = world.nodes.map(({ address }) => address);
  let eventIndex = 0;
  let nextActionIndex = 0;
  let skippedActions = 0;

  function applyEvent(event: ClusterEvent): void {
    const before = world;
    const { world: after, outcome } = kernel.step(before, event);
    eventIndex++;
    facts = recordFacts(facts, { before, event, outcome, after });
    world = after;
    log.append(eventIndex, event, outcome, { ...initial, world, facts });
  }

  function attempt(action: ClusterEvent): void {
    const translated = translateEventToProtocol(
      action,
      scenario.cluster.protocol,
      cluster.protocol,
      servers,
    );
    if (!translated || !succeeds(() => applyEvent(translated))) skippedActions++;
  }

  /** Applies the next due event or the next action. Returns false at the end. */
  function advance(): boolean {
    const action = actions[nextActionIndex];
    const due = kernel.next(world);
    if (due && (action ? due.at < action.at : due.at <= until)) {
      applyEvent(due);
      return true;
    }
    if (!action) return false;
    nextActionIndex++;
    attempt(action);
    return true;
  }

  function finish(at: Micros): ComparisonResult {
    const snapshot = { ...initial, facts, world };
    return {
      variant,
      ...getRunStatistics(log.snapshot(), snapshot, eventIndex, at),
      skippedActions,
      until: at,
    };
  }

  return {
    advance(events) {
      for (let i = 0; i < events; i++) {
        if (eventIndex >= maxEvents) return finish(world.now);
        if (!advance()) return finish(until);
      }
      return null;
    },
  };
}

function succeeds(does: () => void): boolean {
  try {
    does();
    return true;
  } catch (error) {
    if (error instanceof ImpossibleEvent) return false;
    throw error;
  }
}
