import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { ClusterEvent, ClusterOutcome } from '#protocols/api/world';
import { getClusterKernel } from '#protocols/registry/kernels';
import {
  atCurrentTime,
  done,
  propose,
  scenario,
  start,
  type UntimedClusterEvent,
} from '#testing/engine/scenario/cluster.testkit';
import type { Scenario } from './format/index.ts';
import { createRun } from './run.ts';
import { getMessageIdentity, runToVerdict } from './verdict.ts';

interface Recorded {
  readonly event: ClusterEvent;
  readonly outcome: ClusterOutcome;
}

type Protocol = 'basic' | 'multi';

interface TimedAction {
  readonly atMs: number;
  readonly act: UntimedClusterEvent;
}

const HORIZON_MS = 1_500;
const MAX_EVENTS = 1_500;

/** Plays scripted actions and scheduled events, dropping the message before step `dropBefore`. */
function play(
  source: Scenario,
  timedActions: readonly TimedAction[],
  until: { atMs: number; steps: number },
  drop: { wire: number; before: number } | null = null,
): Recorded[] {
  const steps: Recorded[] = [];
  const waiting = timedActions.toSorted((a, b) => a.atMs - b.atMs);
  const kernel = getClusterKernel(source.cluster);
  let { world } = createRun(source).initial;
  const happen = (event: ClusterEvent) => {
    const { world: next, outcome } = kernel.step(world, event);
    world = next;
    steps.push({ event, outcome });
  };
  while (steps.length < until.steps) {
    if (drop && steps.length === drop.before)
      happen(atCurrentTime(world, { type: 'drop', wire: drop.wire }));
    const natural = kernel.next(world);
    const timedAction = waiting[0];
    if (timedAction && (!natural || timedAction.atMs * 1000 <= natural.at)) {
      waiting.shift();
      happen({
        ...timedAction.act,
        at: Math.max(world.now, timedAction.atMs * 1000),
      } as ClusterEvent);
    } else if (natural && natural.at <= until.atMs * 1000) {
      happen(natural);
    } else break;
  }
  return steps;
}

/** The steps in the happened-before future of the given ones, by server order and by messages. */
function futureOf(steps: readonly Recorded[], begins: (step: Recorded) => boolean): boolean[] {
  const servers = new Set<number>();
  const messages = new Set<number>();
  return steps.map((step) => {
    const { node, ended, posted } = step.outcome;
    const reached =
      (node !== null && servers.has(node)) ||
      (ended?.how === 'received' && messages.has(ended.wire.id)) ||
      begins(step);
    if (!reached || node === null) return false;
    servers.add(node);
    for (const { wire: envelope } of posted) messages.add(envelope.id);
    return true;
  });
}

/**
 * The steps that cannot know whether the message received in `victim` was dropped. They are neither
 * in the future of its receipt nor, on their server, after the future of what the receiver did
 * instead in the fork.
 */
function unawareOf(original: readonly Recorded[], victim: Recorded, fork: readonly Recorded[]) {
  const { node: receiver } = victim.outcome;
  const future = futureOf(original, (step) => step === victim);
  const others = futureOf(fork, ({ event, outcome }) => {
    return outcome.node === receiver && event.at >= victim.event.at;
  });
  const reachedAt = new Map<number | null, number>();
  fork.forEach(({ event, outcome: { node } }, i) => {
    if (others[i] && !reachedAt.has(node)) reachedAt.set(node, event.at);
  });
  return (i: number) => {
    const { event, outcome } = original[i] as Recorded;
    return !future[i] && event.at < (reachedAt.get(outcome.node) ?? Number.POSITIVE_INFINITY);
  };
}

/** Each send, without its running message id. */
function sendings(steps: readonly Recorded[], counts = (_index: number) => true): string[] {
  return steps.flatMap(({ outcome }, i) =>
    counts(i)
      ? outcome.posted.map(({ wire: { from, to, message, sentAt, at, copy }, fate }) =>
          [sentAt, from, to, getMessageIdentity(message), fate, at, copy].join(' '),
        )
      : [],
  );
}

const share = fc.constantFrom(0, 0.05, 0.3);
const networkConditions = fc.record({
  delay: fc.constantFrom([5, 15] as const, [0, 40] as const, [10, 10] as const),
  loss: share,
  replyLoss: share,
  duplicate: share,
});

function arbitraryActions(peers: number): Record<Protocol, fc.Arbitrary<TimedAction[]>> {
  const node = fc.integer({ min: 1, max: peers });
  const seq = fc.nat({ max: 5 });
  const action = fc.oneof(
    { weight: 4, arbitrary: fc.tuple(node, seq).map(([n, s]) => start(n, s, `v${n}.${s}`)) },
    { weight: 1, arbitrary: fc.tuple(node, seq).map(([n, s]) => done(n, s)) },
  );
  const command = fc.tuple(node, seq).map(([n, s]) => propose(n, `v${s}`));
  const timedActions = (within: number, actions: fc.Arbitrary<UntimedClusterEvent>, max: number) =>
    fc.array(fc.record({ atMs: fc.nat({ max: within }), act: actions }), {
      minLength: 3,
      maxLength: max,
    });
  // Wait for a leader first, since other servers drop commands.
  return { basic: timedActions(300, action, 10), multi: timedActions(HORIZON_MS, command, 30) };
}

describe('randomness is keyed, not consumed:', () => {
  test.each<Protocol>(['basic', 'multi'])(
    '%s: dropping one message changes nothing outside of its future',
    { tags: ['slow'] },
    async (protocol) => {
      let compared = 0;
      const cluster = fc.integer({ min: 2, max: 6 }).chain((peers) =>
        fc.record({
          peers: fc.constant(peers),
          seed: fc.nat(),
          weather: networkConditions,
          errands: arbitraryActions(peers)[protocol],
        }),
      );
      await fc.assert(
        fc.property(
          cluster,
          fc.nat(),
          fc.nat(),
          ({ peers, seed, weather: network, errands: timedActions }, which, when) => {
            const source = scenario([], { protocol, peers, seed, network });
            const original = play(source, timedActions, { atMs: HORIZON_MS, steps: MAX_EVENTS });
            const horizon = Math.ceil((original.at(-1)?.event.at ?? 0) / 1000);
            const received = original.flatMap(({ outcome: { ended } }, index) =>
              ended?.how === 'received' ? [{ index, wire: ended.wire.id }] : [],
            );
            const victim = received[which % received.length];
            if (!victim) return;
            const sentIn = original.findIndex(({ outcome }) =>
              outcome.posted.some(({ wire: envelope }) => envelope.id === victim.wire),
            );
            const before = sentIn + 1 + (when % (victim.index - sentIn));
            const fork = play(
              source,
              timedActions,
              { atMs: horizon, steps: 4 * MAX_EVENTS },
              { wire: victim.wire, before },
            );
            const receipt = original[victim.index] as Recorded;
            const untouched = sendings(original, unawareOf(original, receipt, fork));
            const inFork = new Set(sendings(fork));
            expect(untouched.filter((sending) => !inFork.has(sending))).toEqual([]);
            compared += untouched.length;
          },
        ),
        { numRuns: 200 },
      );
      // Guards against a vacuous comparison.
      expect(compared).toBeGreaterThan(1_000);
    },
  );

  test('a run is reproducible, and differs with another seed', () => {
    const script = [
      { start: { peer: 'S1', seq: 0, value: 'x' } },
      { start: { peer: 'S2', seq: 0, value: 'y' } },
      { run: 500 },
    ];
    const network = { delay: [0, 30], loss: 0.2, replyLoss: 0.1, duplicate: 0.1 };
    const hash = (seed: number) => runToVerdict(scenario(script, { seed, network })).hash;
    const hashes = Array.from({ length: 20 }, (_, seed) => hash(seed));
    expect(Array.from({ length: 20 }, (_, seed) => hash(seed))).toEqual(hashes);
    expect(new Set(hashes).size).toBe(20);
  });
});
