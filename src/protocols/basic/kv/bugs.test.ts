import { describe, expect, test } from 'vitest';
import { emptyIntMap, setAt } from '#lib/intMap';
import { defaultKvServer } from '#testing/protocols/server.testkit';
import { applyBugs } from '../../shared/bug.ts';
import {
  encodeOperation,
  type KvOperation,
  NO_OP,
  type OperationKind,
} from '../../shared/kv/operation.ts';
import type { ClerkSession } from '../../shared/kv/store.ts';
import { BASIC_BUGS, type Peer } from '../index.ts';
import { BASIC_KV_BUG_DESCRIPTIONS } from './bugDescriptions.ts';
import { BASIC_KV_BUGS } from './bugs.ts';
import { createReplicaContext } from './replicaActions.ts';
import type { ReplicaContext } from './replicaRules.ts';
import { REPLICA_RULES, type ReplicaRules } from './replicaRules.ts';

// Calls the rules directly to show how each bug differs from the correct protocol.

const operation = (id: number, op: OperationKind = 'append', clerk = 101): KvOperation => {
  return { op, key: 'k', value: op === 'get' ? '' : 'x', clerk, id };
};
const session = (id: number, result: string | null = '', clerk = 101): ClerkSession => {
  return { clerk, id, result };
};
const replica = (known: Partial<ReplicaContext>): ReplicaContext => {
  return { ...createReplicaContext(200), ...known };
};
const pending = (id: number, seq: number) => ({ operation: operation(id), seq, attempt: 0 });

const blank = defaultKvServer.start({ address: 1, servers: [1, 2, 3], timers: {} }).state;

/** A peer that knows these decisions. */
function peer(min: number, decided: Readonly<Record<number, string>>): Peer {
  const started = defaultKvServer.call(blank, { type: 'start', seq: 0, value: 'x' }).state;
  const made = started.instances.chunks[0]?.items[0];
  if (!made) throw new Error('Start makes a record');
  const instances = Object.entries(decided).reduce(
    (all, [seq, value]) =>
      setAt(all, Number(seq), { ...made, learner: { ...made.learner, context: { value } } }),
    emptyIntMap<typeof made>(),
  );
  return { ...blank, min, instances };
}

type Row = [id: string, asked: (rules: ReplicaRules) => unknown, correct: unknown, buggy: unknown];

const ROWS: readonly Row[] = [
  [
    'local-read',
    (rules) => rules.knownAnswer(replica({ database: [['k', 'old']] }), operation(1, 'get')),
    null,
    session(1, 'old'),
  ],
  ['local-read', (rules) => rules.knownAnswer(replica({}), operation(1, 'put')), null, null],
  [
    'decided-is-mine',
    (rules) =>
      [operation(1, 'append', 102), operation(1)].map((entry) =>
        rules.isOutcome(pending(1, 7), 7, entry),
      ),
    [false, true],
    [true, true],
  ],
  ['decided-is-mine', (rules) => rules.isOutcome(pending(1, 7), 8, operation(1)), true, false],
  [
    'append-twice',
    (rules) => rules.knownAnswer(replica({ sessions: [session(1)] }), operation(1)),
    session(1),
    null,
  ],
  [
    'append-twice',
    (rules) => rules.isRepeated({ database: [], sessions: [session(1)] }, operation(1)),
    true,
    false,
  ],
  [
    'filter-on-arrival-only',
    (rules) => rules.isRepeated({ database: [], sessions: [session(1)] }, operation(1)),
    true,
    false,
  ],
  [
    'filter-on-arrival-only',
    (rules) => rules.knownAnswer(replica({ sessions: [session(1)] }), operation(1)),
    session(1),
    session(1),
  ],
  [
    'noted-when-proposing',
    (rules) => rules.knownAnswer(replica({ pending: [pending(1, 0)] }), operation(1)),
    null,
    session(1),
  ],
  [
    'apply-over-holes',
    (rules) => [0, 1, 2].map((seq) => rules.entryAt(peer(0, { 1: 'x' }), seq)),
    [null, 'x', null],
    [NO_OP, 'x', null],
  ],
  ['reply-before-prefix', (rules) => rules.answersUnapplied(), false, true],
  [
    'done-before-applied',
    (rules) => rules.doneAfter(3, { decided: ['x'], undecided: [4, 5], max: 5 }),
    3,
    5,
  ],
  [
    'real-filler',
    (rules) => rules.getFillerValue(replica({ pending: [pending(1, 7)] })),
    NO_OP,
    encodeOperation(operation(1)),
  ],
  ['real-filler', (rules) => rules.getFillerValue(replica({})), NO_OP, NO_OP],
  [
    'answers-kept-for-ever',
    (rules) => rules.sessionsWith([session(1), session(9, '', 102)], session(2)),
    [session(9, '', 102), session(2)],
    [session(2), session(1), session(9, '', 102)],
  ],
  [
    'apply-below-min-only',
    (rules) => [0, 1].map((seq) => rules.entryAt(peer(1, { 0: 'x', 1: 'y' }), seq)),
    ['x', 'y'],
    ['x', null],
  ],
  [
    'holes-never-filled',
    (rules) => [199, 200].map((waitedMs) => rules.shouldFillHoles(replica({ waitedMs }))),
    [false, true],
    [false, false],
  ],
  [
    'eager-filler',
    (rules) => [0, 200].map((waitedMs) => rules.shouldFillHoles(replica({ waitedMs }))),
    [false, true],
    [true, true],
  ],
];

describe('the bug differs from the correct rule:', () => {
  test.each(ROWS)('%s', (id, asked, correct, buggy) => {
    const rule = BASIC_KV_BUGS.filter((known) => known.id === id);
    expect(rule).toHaveLength(1);
    expect(asked(REPLICA_RULES)).toEqual(correct);
    expect(asked(applyBugs(REPLICA_RULES, rule))).toEqual(buggy);
  });

  test('every bug is covered', () => {
    const different = ROWS.filter(
      ([, , correct, buggy]) => JSON.stringify(correct) !== JSON.stringify(buggy),
    ).map(([id]) => id);
    expect(new Set(different)).toEqual(new Set(BASIC_KV_BUGS.map(({ id }) => id)));
  });
});

describe('the catalogue', () => {
  test('has unique ids, also across the basic Paxos bugs', () => {
    const all = [...BASIC_BUGS, ...BASIC_KV_BUGS];
    const names = all.flatMap(({ id, alsoKnownAs }) => [id, ...alsoKnownAs]);
    expect(new Set(names).size).toBe(names.length);
    expect(new Set(all.map(({ title }) => title)).size).toBe(all.length);
  });

  test('describes each bug and the correct rule', () => {
    expect(Object.keys(BASIC_KV_BUG_DESCRIPTIONS).sort()).toEqual(
      BASIC_KV_BUGS.map(({ id }) => id).sort(),
    );
    for (const { id, title } of BASIC_KV_BUGS) {
      const summary = BASIC_KV_BUG_DESCRIPTIONS[id];
      expect(title).toMatch(/^[A-Z][^.]+$/);
      expect(summary).toMatch(/^[A-Z].*\b[Cc]orrect.*\.$/);
    }
  });

  test('has no duplicates: each bug behaves differently', () => {
    const answers = BASIC_KV_BUGS.map((rule) => {
      const rules = applyBugs(REPLICA_RULES, [rule]);
      return JSON.stringify(ROWS.map(([, asked]) => asked(rules)));
    });
    expect(new Set(answers).size).toBe(answers.length);
  });
});
