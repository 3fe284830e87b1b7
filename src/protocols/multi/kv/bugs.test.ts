import { describe, expect, test } from 'vitest';
import { CLERK_ADDRESS_BASE } from '#simulator/address';
import { applyBugs } from '../../shared/bug.ts';
import type { KvOperation, OperationKind } from '../../shared/kv/operation.ts';
import { MULTI_BUGS } from '../index.ts';
import { MULTI_KV_BUGS } from './bugs.ts';
import { MULTI_KV_RULES, type MultiKvRules, type MultiKvState } from './server.ts';

// Calls the service's rules directly to show how each bug differs from the correct protocol.

const clerk = CLERK_ADDRESS_BASE + 1;

const ask = (op: OperationKind, id = 1): KvOperation => {
  return { op, key: 'k', value: op === 'get' ? '' : 'x', clerk, id };
};

/** It has executed the clerk's append of "x". */
const after: MultiKvState = {
  database: [['k', 'x']],
  sessions: [{ clerk, id: 1, result: 'x' }],
  applied: 1,
  pending: [],
};

const again = (rules: MultiKvRules) => [
  rules.findPriorSession(after, ask('append'))?.result ?? null,
  rules.execute(after, ask('append')).database,
];

type Row = [id: string, asked: (rules: MultiKvRules) => unknown, correct: unknown, buggy: unknown];

const ROWS: readonly Row[] = [
  [
    'local-read',
    ({ isLocal }) => [isLocal(ask('get')), isLocal(ask('put'))],
    [false, false],
    [true, false],
  ],
  ['answers-early', ({ answersEarly }) => answersEarly(ask('put')), false, true],
  ['append-twice', again, ['x', [['k', 'x']]], [null, [['k', 'xx']]]],
  ['filter-on-arrival-only', again, ['x', [['k', 'x']]], ['x', [['k', 'xx']]]],
  [
    'drops-instead-of-re-answering',
    ({ answersAgain }) => {
      const [session] = after.sessions;
      return (
        session && [answersAgain(session, ask('append')), answersAgain(session, ask('get', 0))]
      );
    },
    [true, false],
    [false, false],
  ],
];

describe('the bug differs from the correct rule:', () => {
  test.each(ROWS)('%s', (id, asked, correct, buggy) => {
    const rule = MULTI_KV_BUGS.filter((known) => known.id === id);
    expect(rule).toHaveLength(1);
    expect(asked(MULTI_KV_RULES)).toEqual(correct);
    expect(asked(applyBugs(MULTI_KV_RULES, rule))).toEqual(buggy);
  });

  test('every bug is covered', () => {
    expect(ROWS.map(([id]) => id)).toEqual(MULTI_KV_BUGS.map(({ id }) => id));
  });
});

test('ids are unique, also across the Multi-Paxos bugs', () => {
  const rules = [...MULTI_BUGS, ...MULTI_KV_BUGS];
  const names = rules.flatMap(({ id, alsoKnownAs }) => [id, ...alsoKnownAs]);
  expect(new Set(names).size).toBe(names.length);
  expect(new Set(rules.map(({ title }) => title)).size).toBe(rules.length);
});
