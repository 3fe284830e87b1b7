import * as fc from 'fast-check';
import { expect } from 'vitest';
import type { Run, Snapshot } from '#engine/scenario/run';
import { REQUIRED_SERVER_STATUS } from '#engine/scenario/stepEvents';
import type { ClusterEvent, ClusterOutcome, ClusterWorld } from '#protocols/api/world';
import { CLERK_ADDRESS_BASE } from '#simulator/address';
import { atCurrentTime, type UntimedClusterEvent } from '../engine/scenario/cluster.testkit.ts';

// Shared by the random-run tests: random clusters, network conditions and user actions, and a walk
// that checks every step.

export const RELIABLE_NETWORK = { delay: [5, 15], loss: 0, replyLoss: 0, duplicate: 0 } as const;

/**
 * Generates random network conditions.
 * @param other a range of delays to pick from, besides the standard ones
 * @param worst the highest rate of loss and duplication
 */
export function arbitraryNetwork(other: readonly [number, number], worst: number) {
  const share = fc.constantFrom(0, 0, 0.1, worst);
  const delay = fc.constantFrom([5, 15] as const, [0, 60] as const, [10, 10] as const, other);
  return fc.record({ delay, loss: share, replyLoss: share, duplicate: share });
}

/**
 * One turn of a random run. First `rest` automatic events happen, and then the user performs the
 * action `verb`. The random numbers `pick` and `other` select its targets.
 */
export interface RandomTurn<V extends string> {
  readonly rest: number;
  readonly verb: V;
  readonly pick: number;
  readonly other: number;
}

export function arbitraryTurn<V extends string>(verbs: readonly V[], maxEventsBefore: number) {
  return fc.record({
    rest: fc.nat({ max: maxEventsBefore }),
    verb: fc.constantFrom(...verbs),
    pick: fc.nat({ max: 999 }),
    other: fc.nat({ max: 999 }),
  });
}

export const repeatVerb = <V>(count: number, verb: V): V[] => new Array<V>(count).fill(verb);

export const pickItem = <T>(list: readonly T[], pick: number): T | undefined =>
  list[pick % (list.length || 1)];

/** User actions that apply to every protocol. */
export const COMMON_USER_VERBS = [
  'crash',
  ...repeatVerb(2, 'restart' as const),
  'pause',
  'resume',
  'partition',
  'heal',
  'cut',
  'mend',
  'deaf',
  'hear',
  'drop',
  'hold',
  'release',
  'duplicate',
  'deliver',
  'fire',
  'weather',
] as const;

type UserVerb = (typeof COMMON_USER_VERBS)[number] | 'slow' | 'speedUp';

/** Returns the event for one random user action, or null if the action has no target. */
export function getUserAction(
  world: ClusterWorld,
  { verb, pick, other }: RandomTurn<UserVerb>,
): UntimedClusterEvent | null {
  const servers = world.nodes.map(({ address }) => address);
  const everybody = [...servers, ...world.clerks.map(({ address }) => address)];
  const node = pickItem(servers, pick) as number;
  switch (verb) {
    case 'crash':
    case 'restart':
    case 'pause':
    case 'resume':
      return onServer(world, verb, pick);
    case 'partition':
      // Sometimes the clerks are partitioned too.
      return {
        type: 'partition',
        groups: groupsOf(other % 3 === 0 ? everybody : servers, 2 + (other % 2), pick),
      };
    case 'heal':
      return { type: 'heal' };
    case 'deaf':
    case 'hear':
    case 'slow':
    case 'speedUp':
      return { type: verb, nodes: [node] };
    case 'cut':
    case 'mend': {
      const to = pickItem(everybody, other) as number;
      return node === to ? null : { type: verb, link: { from: node, to } };
    }
    case 'drop':
    case 'hold':
    case 'release':
    case 'duplicate':
    case 'deliver':
      return onEnvelope(world, verb, pick);
    case 'fire':
      return fireTimerAction(world, () => true, pick);
    case 'weather': {
      const [loss, replyLoss] = [(pick % 4) / 10, (other % 4) / 10];
      return { type: 'weather', weather: { ...RELIABLE_NETWORK, loss, replyLoss, duplicate: 0.2 } };
    }
  }
}

function onServer(
  { nodes }: ClusterWorld,
  type: keyof typeof REQUIRED_SERVER_STATUS,
  pick: number,
): UntimedClusterEvent | null {
  const from: readonly string[] = REQUIRED_SERVER_STATUS[type];
  const found = pickItem(
    nodes.filter(({ status }) => from.includes(status)),
    pick,
  );
  return found ? { type, node: found.address } : null;
}

function groupsOf(addresses: readonly number[], count: number, pick: number): number[][] {
  return Array.from({ length: count }, (_, group) =>
    addresses.filter((address) => (pick >> (address % 8)) % count === group),
  );
}

function onEnvelope(
  { wires: envelopes, held, nodes }: ClusterWorld,
  type: 'drop' | 'hold' | 'release' | 'duplicate' | 'deliver',
  pick: number,
): UntimedClusterEvent | null {
  const from = type === 'hold' ? envelopes : type === 'release' ? held : [...envelopes, ...held];
  const handled =
    type === 'deliver' ? from.filter(({ to }) => nodes[to - 1]?.status !== 'paused') : from;
  const envelope = pickItem(handled, pick);
  return envelope ? { type, wire: envelope.id } : null;
}

/**
 * Returns an event that fires a pending timer early, or null if no timer's name passes `isMeant`.
 */
export function fireTimerAction(
  { timers, nodes }: ClusterWorld,
  isMeant: (name: string) => boolean,
  pick: number,
): UntimedClusterEvent | null {
  const pending = timers.filter(
    ({ node, name }) =>
      isMeant(name) && (node > CLERK_ADDRESS_BASE || nodes[node - 1]?.status === 'up'),
  );
  const timer = pickItem(pending, pick);
  return timer ? { type: 'fire', node: timer.node, timer: timer.name } : null;
}

function deepFreeze<T>(value: T): T {
  if (typeof value !== 'object' || value === null || Object.isFrozen(value)) return value;
  Object.freeze(value);
  for (const part of Object.values(value)) deepFreeze(part);
  return value;
}

export interface StepResult {
  readonly state: Snapshot;
  readonly record: ClusterOutcome;
}

/**
 * How often purity is checked: one step in this many is repeated on a deep copy of its snapshot.
 */
const COPY_EVERY = 101;

/** Steps through a run, checking that every step is pure and violates no property. */
export class CheckedWalk {
  snapshot: Snapshot;
  steps = 0;
  protected readonly run: Run;

  constructor(run: Run) {
    this.run = run;
    this.snapshot = deepFreeze(run.initial);
  }

  /** Applies the next automatic event. Returns false if there is none. */
  natural(): boolean {
    const event = this.run.next(this.snapshot);
    if (event) this.step(event);
    return event !== null;
  }

  /** Applies up to `max` automatic events. */
  rest(max: number): void {
    for (let i = 0; i < max && this.natural(); i++);
  }

  /** Performs a user action at the current time. It does nothing if `action` is null. */
  act(action: UntimedClusterEvent | null): void {
    if (action) this.step(atCurrentTime(this.snapshot.world, action));
  }

  private step(event: ClusterEvent): void {
    const before = this.snapshot;
    // Inputs are frozen, so a handler that mutates them throws.
    const stepResult = this.run.step(before, deepFreeze(event));
    this.snapshot = deepFreeze(stepResult.state);
    const { violations } = stepResult.state;
    if (violations.length > 0) throw new Error(JSON.stringify(violations));
    if (this.steps++ % COPY_EVERY === 0) this.expectPure(before, event, stepResult);
    this.check(before, event, stepResult);
  }

  /** Override to add checks to every step. */
  protected check(_before: Snapshot, _event: ClusterEvent, _result: StepResult): void {}

  /**
   * Expects the step to give the same result when it is repeated on a deep copy of the snapshot.
   */
  private expectPure(before: Snapshot, event: ClusterEvent, stepResult: StepResult): void {
    const copy = deepFreeze(JSON.parse(JSON.stringify(before)) as Snapshot);
    const anew = JSON.stringify(this.run.step(copy, event));
    if (anew !== JSON.stringify(stepResult)) expect(JSON.parse(anew)).toEqual(stepResult);
  }

  /**
   * Repairs all faults of the servers and the network, except that the crashed servers in `stayOff`
   * stay down.
   */
  heal(stayOff: ReadonlySet<number> = new Set()): void {
    for (const { address, status } of this.snapshot.world.nodes) {
      if (status === 'crashed' && !stayOff.has(address))
        this.act({ type: 'restart', node: address });
      if (status === 'paused') this.act({ type: 'resume', node: address });
    }
    this.act({ type: 'heal' });
    this.act({ type: 'weather', weather: RELIABLE_NETWORK });
    for (const { id } of this.snapshot.world.held) this.act({ type: 'release', wire: id });
  }

  /** Runs until idle, which must happen within the time and event limits. */
  untilQuiet(withinMs: number, maxEvents: number): void {
    const deadline = this.snapshot.world.now + withinMs * 1000;
    for (let events = 0; this.natural(); events++) {
      if (events > maxEvents) throw new Error('this cluster never gets quiet');
      if (this.snapshot.world.now > deadline) throw new Error(`not quiet after ${withinMs} ms`);
    }
  }

  /** Runs until the predicate holds, checking it periodically. Returns false on timeout. */
  until(predicate: (snapshot: Snapshot) => boolean, withinMs: number): boolean {
    const deadline = this.snapshot.world.now + withinMs * 1000;
    while (!predicate(this.snapshot)) {
      if (this.snapshot.world.now > deadline || !this.natural()) return false;
      this.rest(9);
    }
    return true;
  }
}

/**
 * Counts how often each protocol rule fires across all random runs of a test, to show that the runs
 * were not trivial.
 */
export class RuleCounts {
  steps = 0;
  private readonly byRule = new Map<string, number>();

  add({ explanations }: ClusterOutcome): void {
    this.steps++;
    for (const { rule } of explanations) this.byRule.set(rule, this.of(rule) + 1);
  }

  of(rule: string): number {
    return this.byRule.get(rule) ?? 0;
  }
}

export class RuleCountingWalk extends CheckedWalk {
  private readonly counts: RuleCounts;

  constructor(run: Run, counts: RuleCounts) {
    super(run);
    this.counts = counts;
  }

  protected override check(_before: Snapshot, _event: ClusterEvent, { record }: StepResult): void {
    this.counts.add(record);
  }
}

/**
 * The fraction of the full random test suite to run. It scales both the number of runs and the
 * counts that tests expect of them.
 */
export class Effort {
  private readonly share: number;
  private readonly seedOffset: number;

  constructor(share: number, seedOffset: number) {
    this.share = share;
    this.seedOffset = seedOffset;
  }

  /**
   * Returns the fast-check parameters for a test that has `full` runs in the full suite. Failures
   * are not shrunk, because that would take minutes.
   */
  runs(full: number): { numRuns: number; seed?: number; endOnFailure: true } {
    const { seed } = fc.readConfigureGlobal();
    const numRuns = Math.ceil(full * this.share);
    return {
      numRuns,
      endOnFailure: true,
      ...(seed !== undefined && { seed: seed + this.seedOffset }),
    };
  }

  /**
   * Expects `count` to be high enough to show that the runs were not trivial. With only a few runs,
   * it requires at most one occurrence.
   * @param full the least count expected in the full suite
   */
  expectAtLeast(count: number, full: number): void {
    const expected = full * this.share;
    const least = this.share >= 0.2 ? expected / 2 : Math.min(1, expected / 5);
    expect(count).toBeGreaterThanOrEqual(Math.floor(least));
  }
}
