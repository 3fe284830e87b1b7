import { describe, expect, test } from 'vitest';
import { getProtocolLabels } from '#engine/snapshot/protocolLabels';
import type { IntMap } from '#lib/intMap';
import type { Vote } from '#protocols/shared/vote';
import { describeFate, getMessageFields } from './messageFields.ts';

const ballot = { round: 2, server: 3 };
const envelope = { seq: 0, done: -1 };

const factsOf = (message: Parameters<typeof getMessageFields>[0], currentSlot?: number) =>
  getMessageFields(message, getProtocolLabels('multi'), currentSlot);

test('a promise shows the vote it reports', () => {
  const vote = { ballot: { round: 1, server: 1 }, value: 'x' };
  expect(factsOf({ kind: 'promise', ballot, vote, ...envelope })).toEqual([
    ['ballot', '2.S3'],
    ['reported vote', 'x at 1.S1'],
  ]);
  expect(factsOf({ kind: 'promise', ballot, vote: null, ...envelope })[1]).toEqual([
    'reported vote',
    'none',
  ]);
});

test('a rejection shows the promised ballot, and every message carries Done', () => {
  const reject = {
    kind: 'reject',
    ballot,
    phase: 'accept',
    promised: { round: 4, server: 1 },
    seq: 0,
    done: 7,
  } as const;
  expect(factsOf(reject)).toEqual([
    ['ballot', '2.S3'],
    ['rejects', 'accept'],
    ['already promised', '4.S1'],
    ['sender’s Done', '7'],
  ]);
});

test('a held message is not described as lost', () => {
  expect(describeFate('underWay', true)).toBe('held');
  expect(describeFate('underWay', false)).toBe('in flight');
  expect(describeFate(null, false)).toBe('not sent yet');
});

test('a clerk’s request shows its operation and attempt number', () => {
  const operation = { op: 'append', key: 'k', value: 'v', clerk: 101, id: 3 } as const;
  expect(factsOf({ kind: 'request', operation, attempt: 1 })).toEqual([
    ['call', 'C1.3'],
    ['operation', 'k+=v'],
    ['attempt', '2'],
  ]);
});

describe('a message of Multi-Paxos', () => {
  const vote: Vote = { ballot: { round: 1, server: 2 }, value: 'B' };
  const votes: IntMap<Vote> = { size: 1, chunks: [{ base: 0, items: [null, null, vote] }] };
  const report = { accepted: votes, decided: { size: 0, chunks: [] }, cleared: 0, attempt: 0 };

  test('a P1B reports votes, or rejects and reports nothing', () => {
    expect(factsOf({ kind: 'p1b', ballot, promised: ballot, ...report })).toEqual([
      ['ballot', '2.S3'],
      ['answer', 'promised, for every slot'],
      ['accepted', '{2 → (B, 1.S2)}'],
      ['decided', '{}'],
      ['cleared up to', 'nothing'],
    ]);
    const promised = { round: 4, server: 1 };
    expect(factsOf({ kind: 'p1b', ballot, promised, ...report }).slice(1)).toEqual([
      ['answer', 'no: it promised 4.S1'],
    ]);
  });

  test('a P2B says whether its acceptor accepted, and which ballot it promised', () => {
    const answer = { kind: 'p2b', ballot, slot: 1, promised: ballot, attempt: 0 } as const;
    expect(factsOf({ ...answer, accepted: false }).slice(1)).toEqual([
      ['answer', 'no: not accepted'],
      ['promised', '2.S3'],
    ]);
    expect(factsOf({ ...answer, accepted: true })[1]).toEqual(['answer', 'accepted']);
  });

  test('a P2A shows its value and how often it was sent', () => {
    const asked = { kind: 'p2a', ballot, slot: 1, value: 'no-op', decidedUpTo: 0 } as const;
    expect(factsOf({ ...asked, attempt: 0 }).slice(1)).toEqual([
      ['value', 'no-op'],
      ['decided up to', 'nothing'],
    ]);
    expect(factsOf({ ...asked, attempt: 2 }).at(-1)).toEqual(['sending', '3']);
  });

  test('heartbeats carry what is decided, applied and garbage-collected', () => {
    const slide = { ballot, decidedUpTo: 4, beat: 1 };
    expect(factsOf({ kind: 'heartbeat', cleared: 3, ...slide }).slice(1)).toEqual([
      ['decided up to', 'slot 4'],
      ['cleared up to', 'slot 3'],
    ]);
    expect(
      factsOf({ kind: 'heartbeat-reply', promised: null, executed: 0, ...slide }).slice(1),
    ).toEqual([
      ['applied up to', 'nothing'],
      ['was told decided', 'slot 4'],
      ['promised', '–'],
    ]);
  });

  test('a long decision is truncated around the focused slot', () => {
    const values = Array.from({ length: 64 }, (_, i) => `v${i + 10}`);
    const [, [, fieldText] = []] = factsOf(
      { kind: 'decision', ballot, first: 10, values, beat: 1 },
      30,
    );
    expect(fieldText).toBe('{… 18 more, 28 → v28, 29 → v29, 30 → v30, 31 → v31, … and 42 more}');
  });
});
