import { describe, expect, test } from 'vitest';
import { forEachEntry, setAt } from '#lib/intMap';
import type { Violation } from '#protocols/api/properties/property';
import type {
  ClusterCall,
  ClusterMessage,
  ClusterWorld,
  ObservedStep,
  ServerState,
} from '#protocols/api/world';
import type { BasicServerState } from '#protocols/basic/adapter/types';
import { createBasicKvServer } from '#protocols/basic/kv/bugs';
import type { ReplicaContext } from '#protocols/basic/kv/replicaRules';
import { DEFAULT_BASIC_SETTINGS } from '#protocols/basic/settings';
import { CLUSTER_MESSAGE_TRAITS } from '#protocols/registry/messages';
import { getKvState } from '#protocols/registry/serverQueries';
import type { ClerkState, KvRequest } from '#protocols/shared/kv/index';
import { createClerkActor } from '#protocols/shared/kv/index';
import type { Actor } from '#simulator/actor';
import type { Address } from '#simulator/address';
import { createKernel } from '#simulator/kernel';
import { checkStep } from '#testing/engine/safety/safetyChecker.testkit';
import { createInitialFacts, type HistoryVariables, recordFacts } from '../recordFacts.ts';
import { getClusterProperties } from './all.ts';

// Takes a correct run, falsifies one step, and expects the matching property to report it.

const kernel = createKernel(
  createBasicKvServer(DEFAULT_BASIC_SETTINGS) as unknown as Actor<
    ServerState,
    ClusterMessage,
    ClusterCall
  >,
  CLUSTER_MESSAGE_TRAITS,
  createClerkActor(false) as unknown as Actor<ClerkState, ClusterMessage, ClusterCall>,
);

interface StepWithFacts {
  readonly step: ObservedStep;
  /** After the step. */
  readonly facts: HistoryVariables;
}

/** C1 calls S1 and C2 calls S2, alternately. Returns all steps until the cluster is idle. */
function play(requests: readonly KvRequest[]): StepWithFacts[] {
  const observed: StepWithFacts[] = [];
  let facts = createInitialFacts(3, 2);
  let world: ClusterWorld = kernel.initial({
    servers: 3,
    clerks: 2,
    seed: 1,
    delivery: 'auto',
    storage: 'durable',
    weather: { delay: [5, 15], loss: 0, replyLoss: 0, duplicate: 0 },
    timerMs: {},
  });
  const happen = (event: ObservedStep['event']) => {
    const { world: after, outcome } = kernel.step(world, event);
    const step = { before: world, event, outcome, after };
    facts = recordFacts(facts, step);
    observed.push({ step, facts });
    world = after;
  };
  for (const [i, request] of requests.entries()) {
    const call = { ...request, servers: [1 + (i % 2)] };
    happen({ at: world.now, type: 'call', node: 101 + (i % 2), request: { type: 'call', call } });
    for (let next = kernel.next(world); next; next = kernel.next(world)) happen(next);
  }
  return observed;
}

const run = play([
  { op: 'append', key: 'k', value: 'x' },
  { op: 'append', key: 'k', value: 'y' },
  { op: 'get', key: 'k', value: '' },
  { op: 'get', key: 'none', value: '' },
]);

/** The step in which this server applied this instance. */
function applying(server: Address, seq: number): StepWithFacts {
  const found = run.find(({ step: { before, after } }) => {
    const [was, is] = [before, after].map(
      ({ nodes }) => getKvState(nodes[server - 1]?.state)?.applied ?? -1,
    );
    return was !== is && is === seq;
  });
  if (!found) throw new Error(`S${server} never applied ${seq}`);
  return found;
}

/** The same step with a modified resulting server state. */
function withServer(
  { step, facts }: StepWithFacts,
  change: (state: BasicServerState) => BasicServerState,
): StepWithFacts {
  const server = step.outcome.node as Address;
  const nodes = step.after.nodes.map((node) =>
    node.address === server && node.state
      ? { ...node, state: change(node.state as BasicServerState) }
      : node,
  );
  return { step: { ...step, after: { ...step.after, nodes } }, facts };
}

/** The same step with a modified resulting replica state. */
function withReplica(
  observed: StepWithFacts,
  change: (is: ReplicaContext) => Partial<ReplicaContext>,
): StepWithFacts {
  return withServer(observed, (state) => {
    const { replica } = state;
    if (!replica) return state;
    const context = { ...replica.context, ...change(replica.context) };
    return { ...state, replica: { ...replica, context } };
  });
}

/** The same step with a different reply. */
function withAnswer({ step, facts }: StepWithFacts, result: string | null): StepWithFacts {
  const posted = step.outcome.posted.map(({ wire: envelope, fate }) => {
    const { message } = envelope;
    return message.kind === 'reply'
      ? { fate, wire: { ...envelope, message: { ...message, result } } }
      : { fate, wire: envelope };
  });
  return { step: { ...step, outcome: { ...step.outcome, posted } }, facts };
}

/** The same step with a different preceding world. */
function cameFrom({ step, facts }: StepWithFacts, before: ClusterWorld): StepWithFacts {
  return { step: { ...step, before }, facts };
}

/** The same step, as if its operation had appeared earlier in the log. */
function chosenBefore({ step, facts }: StepWithFacts, seq: number): StepWithFacts {
  const firstInstances = facts.firstInstances.map((all) => all.map(() => seq));
  return { step, facts: { ...facts, firstInstances } };
}

/** The same step, as if no clerk operation had been chosen. */
function notChosen({ step, facts }: StepWithFacts): StepWithFacts {
  return { step, facts: { ...facts, firstInstances: facts.firstInstances.map(() => []) } };
}

/** The same step, as if no server had learned anything. */
function notLearned({ step, facts }: StepWithFacts): StepWithFacts {
  let { instances } = facts;
  forEachEntry(facts.instances, (known, seq) => {
    instances = setAt(instances, seq, { ...known, learned: [] });
  });
  return { step, facts: { ...facts, instances } };
}

/** The step in which this call of this clerk returned. */
function returning(clerk: number, id: number): StepWithFacts {
  const found = run.find(({ facts: { calls } }) =>
    calls.some((call) => call.clerk === 100 + clerk && call.id === id && call.returnedAt !== null),
  );
  if (!found) throw new Error(`C${clerk}.${id} never returned`);
  return found;
}

/** The same step with a different result for the latest call. */
function withResult({ step, facts }: StepWithFacts, result: string): StepWithFacts {
  const calls = facts.calls.map((call, i) => {
    return i === facts.calls.length - 1 ? { ...call, result } : call;
  });
  return { step, facts: { ...facts, calls } };
}

const KEY_VALUE_PROPERTIES = getClusterProperties('basic', true).filter(
  ({ needsClerks }) => needsClerks,
);

/** The violations that the safety checker reports for the step. */
const checkerViolations = ({ step, facts }: StepWithFacts): string[] =>
  checkStep([], step, facts)
    .map(({ property }) => property)
    .filter((id) => KEY_VALUE_PROPERTIES.some((property) => property.id === id));

const broken = ({ step, facts }: StepWithFacts): string[] =>
  KEY_VALUE_PROPERTIES.filter((property) => property.check(step, facts) !== null).map(
    ({ id }) => id,
  );

const withDone = (observed: StepWithFacts, seq: number) =>
  withServer(observed, (peer) => ({
    ...peer,
    done: peer.done.with(peer.servers.indexOf(peer.self), seq),
  }));

test('the unmodified run has no violations', () => {
  let violations: readonly Violation[] = [];
  for (const { step, facts } of run) violations = checkStep(violations, step, facts);
  expect(violations).toEqual([]);
  expect(run.length).toBeGreaterThan(50);
});

test('each has a one-sentence description', () => {
  expect(KEY_VALUE_PROPERTIES.map(({ id }) => id)).toEqual([
    'KV-prefix',
    'KV-fold',
    'KV-at-most-once',
    'KV-response',
    'KV-majority',
    'KV-done-applied',
    'LIB-done-sane',
    'KV-memory',
    'KV-linearizable',
  ]);
  for (const { says } of KEY_VALUE_PROPERTIES) expect(says).toMatch(/^[A-Z][^.]*\.$/);
});

describe('each detects its own faulty step:', () => {
  test.each<[property: string, wrong: string, told: StepWithFacts, ...also: string[]]>([
    [
      'KV-prefix',
      'a replica applies an instance before anything is chosen there',
      withReplica(applying(1, 1), () => ({ applied: 3 })),
    ],
    [
      'KV-prefix',
      'a replica applies what others have not chosen at all',
      { ...applying(1, 0), facts: createInitialFacts(3, 2) },
      'KV-majority',
      'LIB-done-sane',
    ],
    [
      'KV-prefix',
      'a replica goes back in its log',
      cameFrom(
        withReplica(applying(1, 0), () => ({})),
        applying(1, 1).step.after,
      ),
    ],
    [
      'KV-fold',
      'an append counts twice',
      withReplica(applying(2, 1), () => ({ database: [['k', 'xyy']] })),
    ],
    [
      'KV-fold',
      'an append is left out',
      withReplica(applying(2, 1), () => ({ database: [['k', 'x']] })),
    ],
    [
      'KV-fold',
      'an operation is applied and the table does not know it',
      withReplica(applying(3, 1), ({ sessions }) => ({ sessions: sessions.slice(0, 1) })),
    ],
    [
      'KV-fold',
      'a get is remembered with another value',
      withReplica(applying(3, 2), ({ sessions }) => ({
        sessions: sessions.map((s) => (s.clerk === 101 ? { ...s, result: 'x' } : s)),
      })),
    ],
    ['KV-response', 'a get is answered with an old value', withAnswer(applying(1, 2), 'x')],
    ['KV-response', 'an absent key is answered with a value', withAnswer(applying(2, 3), 'xy')],
    [
      'KV-done-applied',
      'a replica says Done of what it has not applied',
      withDone(applying(1, 1), 2),
      'LIB-done-sane',
    ],
    [
      'KV-at-most-once',
      'an append that stands in the log before counts again',
      chosenBefore(applying(2, 1), 0),
      'KV-fold',
    ],
    [
      'KV-majority',
      'a get is answered that nobody agreed on',
      notChosen(applying(1, 2)),
      'KV-fold',
    ],
    [
      'LIB-done-sane',
      'a replica says Done of what it has applied and not learned',
      notLearned(applying(1, 1)),
    ],
    [
      'KV-memory',
      'a replica keeps every answer',
      withReplica(applying(2, 1), ({ sessions }) => ({
        sessions: [...sessions, { clerk: 101, id: 0, result: 'x' }],
      })),
      'KV-fold',
    ],
    ['KV-linearizable', 'a get returns what was never written', withResult(returning(1, 2), 'z')],
  ])('%s: %s', (property, _description, observed, ...also) => {
    expect(broken(observed).sort()).toEqual([property, ...also].sort());
    expect(checkerViolations(observed)).toEqual(broken(observed));
  });

  test('KV-response: an operation is answered that was decided and not applied', () => {
    const { step, facts } = applying(1, 0);
    const answered = { step: { ...step, after: step.before }, facts };
    expect(broken(answered)).toEqual(['KV-response']);
  });
});

describe('and accepts steps that only look wrong:', () => {
  test('an answer that a later call of the same clerk has pushed out of the table', () => {
    const observed = withReplica(applying(1, 0), ({ sessions }) => ({
      sessions: sessions.map((session) => ({ ...session, id: session.id + 1 })),
    }));
    expect(broken(observed)).not.toContain('KV-response');
  });

  test('sessions in another order', () => {
    const observed = withReplica(applying(3, 1), ({ sessions }) => ({
      sessions: sessions.toReversed(),
    }));
    expect(broken(observed)).toEqual([]);
  });

  test('a step of a clerk, and a server that is not there', () => {
    const { step, facts } = applying(1, 0);
    for (const node of [null, 101]) {
      expect(broken({ step: { ...step, outcome: { ...step.outcome, node } }, facts })).toEqual([]);
    }
  });
});

test('an operation chosen in two instances counts in the first one', () => {
  const { step, facts } = applying(2, 1);
  const first = facts.firstInstances.map((instances) => instances.slice());
  expect(first).toEqual([[0], [1]]);
  // If C2's append had appeared in instance 0, applying it again here would be wrong.
  const earlier = { ...facts, firstInstances: [[0], [0]] };
  expect(broken({ step, facts: earlier })).toEqual(['KV-fold', 'KV-at-most-once']);
});
