import * as fc from 'fast-check';
import { describe, expect } from 'vitest';
import { parseHistory } from '#coursework/lab-checker/histories/parseHistory';
import type { ClerkCall } from '#protocols/api/clerkCalls';
import type { ClusterEvent } from '#protocols/api/world';
import { PROTOCOLS } from '#protocols/registry/protocols';
import { atCurrentTime, scenario } from '#testing/engine/scenario/cluster.testkit';
import { testCases } from '#testing/lib/cases.testkit';
import { toJepsenEvents } from '../export/jepsen/events.ts';
import { createKeyHistoryChecker } from '../narration/facts/keyHistories.ts';
import { checkLinearizability } from '../safety/linearizability/check.ts';
import { createRun, type Snapshot } from './run.ts';

// Every verdict on linearizability is compared with a search through all orders of the calls. That
// search knows only in which step each call appeared and got its result, and no time or rank.

interface ObservedCall {
  readonly call: ClerkCall;
  readonly begin: number;
  /** Infinite while the call is open. */
  readonly end: number;
}

function hasValidOrder(calls: readonly ObservedCall[], held = ''): boolean {
  if (calls.every(({ end }) => end === Infinity)) return true;
  return calls.some((first) => {
    if (calls.some(({ end }) => end <= first.begin)) return false;
    const { op, value, result } = first.call;
    const after = { get: held, put: value, append: held + value }[op];
    const showsValue = first.end < Infinity && (op === 'get' || (op === 'append' && result));
    const rest = calls.filter((other) => other !== first);
    return (!showsValue || (result ?? '') === after) && hasValidOrder(rest, after);
  });
}

const arbitraryTurn = fc.record({
  clerk: fc.integer({ min: 101, max: 103 }),
  op: fc.constantFrom('get', 'get', 'put', 'append'),
  server: fc.nat(8),
  isolated: fc.option(fc.nat(8), { freq: 2 }),
  /** Playing stops at an answer, so the next call often begins before the clock has moved. */
  maxEvents: fc.constantFrom(0, 10, 400, 400, 400),
});
type Turn = typeof arbitraryTurn extends fc.Arbitrary<infer T> ? T : never;

/** Yields the state at each answer. */
function* play(cluster: object, turns: readonly Turn[]): Generator<[Snapshot, ObservedCall[]]> {
  const run = createRun(scenario([], { ...cluster, edition: 3, clerks: 3 }));
  const servers = run.initial.world.nodes.map(({ address }) => address);
  let [snapshot, steps, observed] = [run.initial, 0, [] as ObservedCall[]];
  const countAnswers = () => observed.filter(({ end }) => end < Infinity).length;
  function apply(event: ClusterEvent): void {
    snapshot = run.step(snapshot, event).state;
    steps++;
    observed = snapshot.facts.calls.map((call, i) => {
      const { begin = steps, end = Infinity } = observed[i] ?? {};
      return { call, begin, end: call.answeredBy === null ? end : Math.min(end, steps) };
    });
  }
  for (const [i, { clerk, op, server, isolated, maxEvents }] of turns.entries()) {
    if (isolated !== null && i > 0) {
      const alone = servers.filter((address) => address === 1 + (isolated % servers.length));
      const groups = [alone, servers.filter((address) => !alone.includes(address))];
      apply(atCurrentTime(snapshot.world, { type: 'partition', groups }));
    }
    const order = servers.map((address) => 1 + ((address + server) % servers.length));
    const call = { op, key: 'k', value: op === 'get' ? '' : `${i} `, servers: order };
    apply(
      atCurrentTime(snapshot.world, { type: 'call', node: clerk, request: { type: 'call', call } }),
    );
    const answers = countAnswers();
    for (let events = 0; events < maxEvents && countAnswers() === answers; events++) {
      const event = run.next(snapshot);
      if (event) apply(event);
    }
    if (countAnswers() > answers) yield [snapshot, observed];
  }
}

function getVerdicts({ facts: { calls }, world, violations }: Snapshot): Record<string, boolean> {
  const exported = parseHistory(JSON.stringify(toJepsenEvents(calls, world.now)));
  if (!exported.ok) throw new Error(exported.reason);
  return {
    safety: violations.every(({ property }) => property !== 'KV-linearizable'),
    requests: createKeyHistoryChecker()(calls).every(({ verdict }) => verdict === 'linearizable'),
    jepsen: checkLinearizability(exported.operations).verdict === 'linearizable',
  };
}

describe.each(PROTOCOLS)('$name', ({ name: protocol, serviceBugs }) => {
  const bugs = serviceBugs.map(({ id }) => [id]);
  const staleReads = bugs.filter(([id]) => id === 'local-read');
  const arbitraryCluster = fc.record({
    protocol: fc.constant(protocol),
    peers: fc.integer({ min: 3, max: 9 }),
    seed: fc.nat(),
    broken: fc.oneof(fc.constantFrom([], ...bugs), fc.constantFrom([], ...staleReads)),
  });

  testCases('linearizability follows the order of events', 120, async (numRuns) => {
    let [answers, failures] = [0, 0];
    const arbitraryTurns = fc.array(arbitraryTurn, { minLength: 5, maxLength: 8 });
    await fc.assert(
      fc.property(arbitraryCluster, arbitraryTurns, (cluster, turns) => {
        for (const [snapshot, calls] of play(cluster, turns)) {
          const isValid = hasValidOrder(calls);
          expect(getVerdicts(snapshot)).toEqual({
            safety: isValid,
            requests: isValid,
            jepsen: isValid,
          });
          answers++;
          if (!isValid) failures++;
        }
      }),
      { numRuns, endOnFailure: true },
    );
    expect(answers).toBeGreaterThan(numRuns);
    if (staleReads.length > 0) expect(failures).toBeGreaterThanOrEqual(Math.floor(numRuns / 30));
  });
});
