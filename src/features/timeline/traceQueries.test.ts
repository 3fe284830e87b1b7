import { describe, expect, test } from 'vitest';
import type { EventLookup } from '../../session/selectors/highlight';
import { getLongestFlightTime } from '../../session/selectors/runTrace';
import { createTracedMessage } from './messageFlight.testkit';
import {
  countMessagesSentBy,
  findHoldTime,
  findLastEventByTime,
  getMessagesInWindow,
} from './traceQueries';

// A message every 10 ms, each 15 ms long; the third was held for a second.
const messages = Array.from({ length: 100 }, (_, i) => {
  const sentAt = i * 10_000;
  const dueAt = sentAt + 15_000;
  const endedAt = i === 2 ? 1_020_000 : dueAt;
  return createTracedMessage({
    id: i + 1,
    sentAt,
    dueAt,
    endedAt,
    sentEventIndex: i + 1,
    endEventIndex: i + 2,
    fate: 'received',
  });
});
const longest = getLongestFlightTime(messages);
const ids = (
  from: number,
  to: number,
  inFlight: number[] = [],
  count = messages.length,
  long = longest,
) => getMessagesInWindow(messages, count, { from, to }, long, inFlight).map(({ id }) => id);

describe('the messages in view', () => {
  test('are those sent, in flight or received in the window', () => {
    expect(ids(100_000, 120_000)).toEqual([3, 10, 11, 12, 13]);
  });

  test('include long arrows that enter from the left', () => {
    expect(longest).toBe(1_000_000);
    expect(ids(900_000, 900_001)).toEqual([3, 90, 91]);
  });

  test('include messages still in flight, however old', () => {
    expect(ids(500_000, 500_001, [3, 5], 100, 15_000)).toEqual([3, 5, 50, 51]);
  });

  test('exclude messages sent later', () => {
    expect(ids(100_000, 120_000, [], 11)).toEqual([3, 10, 11]);
    expect(ids(0, 1_000, [50])).toEqual([1]);
  });

  test('match a linear search', () => {
    for (let from = -20_000; from < 1_100_000; from += 37_000) {
      const to = from + 50_000;
      const plain = messages
        .filter((m) => m.sentAt <= to && (m.endedAt ?? 0) >= from)
        .map(({ id }) => id);
      expect(ids(from, to)).toEqual(plain);
    }
  });
});

test('the messages sent by an event index are a prefix', () => {
  expect([0, 1, 50, 1000].map((eventIndex) => countMessagesSentBy(messages, eventIndex))).toEqual([
    0, 1, 50, 100,
  ]);
});

describe('event lookup', () => {
  const events = [
    { type: 'wait', at: 5 },
    { type: 'hold', at: 7, wire: 1 },
    { type: 'wait', at: 7 },
    { type: 'wait', at: 9 },
  ] as const;
  const eventAt: EventLookup = (eventIndex) => events[eventIndex - 1];

  test('finds the last at or before a time', () => {
    expect([4, 5, 6, 7, 8, 100].map((time) => findLastEventByTime(time, 4, eventAt))).toEqual([
      0, 1, 1, 3, 3, 4,
    ]);
  });

  test('finds when a message was put on hold', () => {
    expect(findHoldTime(createTracedMessage(), 4, eventAt)).toBe(7);
    expect(findHoldTime(createTracedMessage({ id: 2 }), 4, eventAt)).toBeNull();
  });
});
