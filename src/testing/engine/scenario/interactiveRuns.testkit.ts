import * as fc from 'fast-check';
import * as v from 'valibot';
import type { Scenario } from '#engine/scenario/format/index';
import { createRun, type Run, type Snapshot } from '#engine/scenario/run';
import {
  type Deviation,
  findDeviation,
  type UntimedClusterEvent,
} from '#engine/scenario/sharing/deviations';
import type { SharedRun } from '#engine/scenario/sharing/link/sharedRun';
import type { RunPath } from '#engine/scenario/sharing/replay';
import { digestStep } from '#engine/scenario/verdict';
import { type Digest, digestToHex, EMPTY_DIGEST } from '#lib/digest';
import { keyedHash } from '#lib/random';
import type { ClusterEvent } from '#protocols/api/world';
import { getManualEventTime } from '#simulator/manualEventTime';
import { createUniqueCall } from '../../random/randomClerks.testkit.ts';
import {
  arbitraryNetwork,
  arbitraryTurn,
  COMMON_USER_VERBS,
  getUserAction,
  pickItem,
  type RandomTurn,
  repeatVerb,
} from '../../random/randomRun.testkit.ts';
import { scenario } from './cluster.testkit.ts';

// Runs with user actions, for testing sharing, recording and replay.

const VERBS = [
  ...COMMON_USER_VERBS,
  ...repeatVerb(6, 'ask' as const),
  ...repeatVerb(2, 'workload' as const),
] as const;
type Verb = (typeof VERBS)[number];

/**
 * A random user action that happens after a delay. `late` is that delay, as a percentage of the
 * time until the next automatic event.
 */
export interface DelayedTurn extends RandomTurn<Verb> {
  readonly late: number;
}

/**
 * Generates up to `max` random user actions, each preceded by at most `maxEventsBefore` automatic
 * events.
 */
export function arbitraryDelayedTurns(
  max: number,
  maxEventsBefore: number,
): fc.Arbitrary<DelayedTurn[]> {
  const late = fc.oneof(fc.constant(0), fc.nat({ max: 99 }));
  const turn = fc.tuple(arbitraryTurn(VERBS, maxEventsBefore), late);
  return fc.array(
    turn.map(([given, percent]) => ({ ...given, late: percent })),
    { minLength: 1, maxLength: max, size: 'max' },
  );
}

/**
 * Returns `count` random user actions, each preceded by at most `maxEventsBefore` automatic events.
 * The same seed always gives the same actions.
 */
export function generateTurns(count: number, maxEventsBefore: number, seed: number): DelayedTurn[] {
  return Array.from({ length: count }, (_, i) => {
    const draw = (concern: string, max: number) => keyedHash(seed, i, concern) % (max + 1);
    return {
      verb: VERBS[draw('verb', VERBS.length - 1)] as Verb,
      rest: draw('rest', maxEventsBefore),
      pick: draw('pick', 999),
      other: draw('other', 999),
      late: draw('plays', 1) * draw('late', 99),
    };
  });
}

/** Generates the settings of a basic Paxos or Multi-Paxos cluster, with or without clients. */
export const arbitraryCluster = fc.record({
  protocol: fc.constantFrom('basic', 'multi'),
  peers: fc.integer({ min: 1, max: 5 }),
  clerks: fc.integer({ min: 0, max: 3 }),
  seed: fc.nat(),
  network: arbitraryNetwork([1, 3], 0.3),
  delivery: fc.constantFrom('auto', 'auto', 'auto', 'manual'),
});

export const scenarioWithCluster = (drawn: object): Scenario => scenario([], drawn);

function getTurnAction(snapshot: Snapshot, turn: DelayedTurn): UntimedClusterEvent | null {
  const { world } = snapshot;
  const { verb, pick, other } = turn;
  if (verb !== 'ask' && verb !== 'workload')
    return getUserAction(world, { ...turn, verb }) as UntimedClusterEvent | null;
  if (world.clerks.length === 0) return askServer(snapshot, turn);
  const one = createUniqueCall(snapshot, pick, other) as Extract<
    UntimedClusterEvent,
    { type: 'call' }
  >;
  if (verb === 'ask' || one.request.type !== 'call') return one;
  const { call } = one.request;
  const calls = Array.from({ length: 1 + (other % 4) }, (_, i) => ({ ...call, pauseMs: 1 + i }));
  return { ...one, request: { type: 'workload', calls } };
}

function askServer({ world, protocol }: Snapshot, { pick, other }: DelayedTurn) {
  const server = pickItem(
    world.nodes.filter(({ status }) => status === 'up'),
    pick,
  );
  if (!server) return null;
  const call = { type: 'call', node: server.address } as const;
  const value = `v${pick}`;
  if (protocol === 'multi') return { ...call, request: { type: 'propose', value } as const };
  const seq = other % 7;
  const isDone = other % 5 === 0;
  return {
    ...call,
    request: isDone ? ({ type: 'done', seq } as const) : ({ type: 'start', seq, value } as const),
  };
}

/**
 * Returns the event for a random user action, or null if the action has no target. The event
 * happens now or later, but not after the next automatic event.
 */
export function getUserEvent(run: Run, snapshot: Snapshot, turn: DelayedTurn): ClusterEvent | null {
  const untimedEvent = getTurnAction(snapshot, turn);
  if (!untimedEvent) return null;
  const { now } = snapshot.world;
  const gap = Math.max(0, (run.next(snapshot)?.at ?? now + 50_000) - now - 1);
  const at = now + Math.floor((gap * turn.late) / 100);
  return {
    ...untimedEvent,
    at: Math.max(at, getManualEventTime(snapshot.world, untimedEvent)),
  } as ClusterEvent;
}

/** A complete run with user actions. */
export interface InteractiveRun {
  readonly run: Run;
  readonly events: readonly ClusterEvent[];
  /** The initial snapshot, followed by the snapshot after each event. */
  readonly snapshots: readonly Snapshot[];
  readonly path: RunPath;
  /** The hash of the run's events, computed as `runToVerdict` computes it for a scenario. */
  readonly hash: string;
}

/**
 * Plays a scenario, alternating between automatic events and the given user actions, and returns
 * the recorded run.
 */
export function playInteractiveRun(
  given: Scenario,
  turns: readonly DelayedTurn[],
  mostEvents = 100_000,
): InteractiveRun {
  const run = createRun(given, { lenient: true });
  const events: ClusterEvent[] = [];
  const snapshots: Snapshot[] = [run.initial];
  let digest: Digest = EMPTY_DIGEST;
  const present = () => snapshots[snapshots.length - 1] as Snapshot;

  function happen(event: ClusterEvent | null): boolean {
    if (!event || events.length >= mostEvents) return false;
    const { state, record } = run.step(present(), event);
    events.push(event);
    snapshots.push(state);
    digest = digestStep(digest, event, record);
    return true;
  }

  for (const turn of turns) {
    for (let i = 0; i < turn.rest && happen(run.next(present())); i++);
    happen(getUserEvent(run, present(), turn));
  }
  const path = { deviations: collectDeviations(run, events), length: events.length };
  return { run, events, snapshots, path, hash: digestToHex(digest) };
}

export const testSelectionSchema = v.strictObject({
  kind: v.literal('server'),
  server: v.number(),
});

export const TEST_SELECTION = { kind: 'server', server: 1 } as const;

/**
 * Returns the data that a link to this run would hold, if the user shared it while viewing the
 * event at index `cursor`.
 */
export function toSharedRun(
  { run, snapshots, path }: InteractiveRun,
  cursor: number,
  origin: SharedRun<unknown>['origin'] = null,
): SharedRun<v.InferOutput<typeof testSelectionSchema>> {
  return {
    scenario: run.scenario,
    origin,
    path,
    cursor,
    snapshot: snapshots[cursor] as Snapshot,
    selection: TEST_SELECTION,
  };
}

/**
 * Replays a run's events and returns its deviations: the events that differ from what the run would
 * have done by itself, such as user actions.
 * @throws ImpossibleEvent
 */
export function collectDeviations(run: Run, events: Iterable<ClusterEvent>): Deviation[] {
  const deviations: Deviation[] = [];
  let snapshot = run.initial;
  let eventIndex = 0;
  for (const event of events) {
    const deviation = findDeviation(run, snapshot, event, eventIndex++);
    if (deviation) deviations.push(deviation);
    snapshot = run.step(snapshot, event).state;
  }
  return deviations;
}
