import { describe, expect, test } from 'vitest';
import { log, votes } from '#testing/protocols/multi.testkit';
import { ballot } from '#testing/protocols/shared/ballot.testkit';
import { formatBallot } from '../shared/ballot.ts';
import {
  getHighestBallot,
  getMultiMessageIdentity,
  getMultiMessageSlots,
  isMultiReply,
  MULTI_MESSAGE_KINDS,
  type MultiMessage,
  type MultiMessageKind,
} from './messages.ts';

const own = ballot('2.S1');

const ONE_OF_EACH: { readonly [K in MultiMessageKind]: Extract<MultiMessage, { kind: K }> } = {
  p1a: { kind: 'p1a', ballot: own, attempt: 0 },
  p1b: {
    kind: 'p1b',
    ballot: own,
    promised: own,
    accepted: votes('4=1.S1:d'),
    decided: log('5=e'),
    cleared: 3,
    attempt: 0,
  },
  p2a: { kind: 'p2a', ballot: own, slot: 4, value: 'd', decidedUpTo: 3, attempt: 0 },
  p2b: { kind: 'p2b', ballot: own, slot: 4, accepted: true, promised: own, attempt: 0 },
  heartbeat: { kind: 'heartbeat', ballot: own, decidedUpTo: 5, cleared: 3, beat: 1 },
  'heartbeat-reply': {
    kind: 'heartbeat-reply',
    ballot: own,
    promised: own,
    executed: 4,
    decidedUpTo: 5,
    beat: 1,
  },
  decision: { kind: 'decision', ballot: own, first: 4, values: ['d', 'e'], beat: 1 },
  'pre-vote': { kind: 'pre-vote', ballot: own, attempt: 1 },
  'pre-vote-reply': {
    kind: 'pre-vote-reply',
    ballot: own,
    isLed: true,
    seen: ballot('1.S3'),
    attempt: 1,
  },
};

const all: readonly MultiMessage[] = MULTI_MESSAGE_KINDS.map((kind) => ONE_OF_EACH[kind]);

test('the samples cover all kinds, four of which are replies', () => {
  expect([...MULTI_MESSAGE_KINDS].sort()).toEqual(Object.keys(ONE_OF_EACH).sort());
  expect(all.filter(isMultiReply).map(({ kind }) => kind)).toEqual([
    'p1b',
    'p2b',
    'heartbeat-reply',
    'pre-vote-reply',
  ]);
});

test('a message is about one slot, about several in a row, or about none in particular', () => {
  expect(
    Object.fromEntries(all.map((message) => [message.kind, getMultiMessageSlots(message)])),
  ).toEqual({
    p1a: null,
    p1b: null,
    p2a: [4, 4],
    p2b: [4, 4],
    heartbeat: null,
    'heartbeat-reply': null,
    decision: [4, 5],
    'pre-vote': null,
    'pre-vote-reply': null,
  });
});

describe('the highest ballot in a message', () => {
  const [preVote, firstAnswer] = all.filter(({ kind }) => kind.startsWith('pre-vote'));
  const others = all.filter(({ kind }) => !kind.startsWith('pre-vote'));

  test('is not a tentative pre-vote ballot', () => {
    expect(getHighestBallot(preVote as MultiMessage)).toBeNull();
    expect(formatBallot(getHighestBallot(firstAnswer as MultiMessage))).toBe('1.S3');
  });

  test.each(others)('is the one it is about: $kind', (message) => {
    expect(formatBallot(getHighestBallot(message))).toBe('2.S1');
  });

  test.each(others.filter(isMultiReply))('or the one its sender follows: $kind', (message) => {
    const refusal = { ...message, promised: ballot('2.S3') } as MultiMessage;
    expect(formatBallot(getHighestBallot(refusal))).toBe('2.S3');
  });

  test.each(['p2b', 'heartbeat-reply'] as const)(
    'or none, when its sender follows none: %s',
    (kind) => {
      const answer = { ...ONE_OF_EACH[kind], promised: null };
      expect(formatBallot(getHighestBallot(answer))).toBe('2.S1');
    },
  );
});

describe('a message’s identity, which keys its randomness', () => {
  test('is the same for two copies of it', () => {
    for (const message of all)
      expect(getMultiMessageIdentity(structuredClone(message))).toBe(
        getMultiMessageIdentity(message),
      );
  });

  test('distinguishes all kinds', () => {
    expect(new Set(all.map(getMultiMessageIdentity)).size).toBe(all.length);
  });

  test.each(all)('distinguishes the ballots and resends of a $kind', (message) => {
    const nth = 'beat' in message ? { beat: message.beat + 1 } : { attempt: message.attempt + 1 };
    const others = [{ ballot: ballot('3.S1') }, { ballot: ballot('2.S2') }, nth].map((other) =>
      getMultiMessageIdentity({ ...message, ...other } as MultiMessage),
    );
    expect(new Set([getMultiMessageIdentity(message), ...others]).size).toBe(4);
  });

  test('distinguishes slots', () => {
    const { p2a, p2b, decision } = ONE_OF_EACH;
    const pairs: [MultiMessage, MultiMessage][] = [
      [p2a, { ...p2a, slot: 5 }],
      [p2b, { ...p2b, slot: 5 }],
      [decision, { ...decision, first: 5, values: ['e'] }],
      [decision, { ...decision, values: ['d'] }],
    ];
    for (const [one, other] of pairs)
      expect(getMultiMessageIdentity(one)).not.toBe(getMultiMessageIdentity(other));
  });

  test('ignores other fields, so a message’s fate is stable when a run is forked', () => {
    const { p1b, p2a, p2b, heartbeat } = ONE_OF_EACH;
    const pairs: [MultiMessage, MultiMessage][] = [
      [p1b, { ...p1b, accepted: votes(), promised: ballot('9.S3') }],
      [p2a, { ...p2a, value: 'z', decidedUpTo: 0 }],
      [p2b, { ...p2b, accepted: false, promised: null }],
      [heartbeat, { ...heartbeat, decidedUpTo: 0, cleared: 0 }],
    ];
    for (const [one, other] of pairs)
      expect(getMultiMessageIdentity(one)).toBe(getMultiMessageIdentity(other));
  });
});
