import { describe, expect, test } from 'vitest';
import type { IntMap } from '../../lib/intMap';
import { renderPhrase } from '../../paxos/phrase';
import { getProtocolLabels } from '../../session/selectors/protocolLabels';
import type { TracedMessage } from '../../session/selectors/runTrace';
import {
  describeMessageRoute,
  getArrowAccessibleName,
  getMessageTooltipRows,
} from './messageDescription';
import {
  createMessageFlight,
  createTracedMessage,
  heartbeatMessage,
} from './messageFlight.testkit';

test('a message in flight has its plain name, and a past one adds its fate', () => {
  const name = 'prepare 1.S1, S1 to S3, instance 0';
  expect(renderPhrase(getArrowAccessibleName(createTracedMessage(), 'underWay'))).toBe(name);
  expect(renderPhrase(getArrowAccessibleName(createTracedMessage(), 'received'))).toBe(
    `${name}, received`,
  );
  expect(renderPhrase(getArrowAccessibleName(createTracedMessage(), 'dropped'))).toBe(
    `${name}, dropped`,
  );
  expect(renderPhrase(getArrowAccessibleName(createTracedMessage(), 'lost'))).toBe(`${name}, lost`);
});

test('a promise shows the vote it reports', () => {
  const ballot = { round: 1, server: 5 };
  const message = {
    kind: 'promise',
    ballot,
    seq: 2,
    done: -1,
    vote: { ballot, value: 'fig' },
  } as const;
  const received = createMessageFlight({
    message: createTracedMessage({ message }),
    fate: 'received',
    endedAt: 180_040,
  });
  expect(getMessageTooltipRows(received, getProtocolLabels('basic'), 0)).toEqual([
    ['reported vote', 'fig at 1.S5'],
    ['sent', '100 ms'],
    ['then', 'received 180 ms'],
  ]);
  expect(describeMessageRoute(received.message)).toBe('S1 → S3, instance 2');
});

test('a held message shows since when', () => {
  expect(
    getMessageTooltipRows(
      createMessageFlight({ heldAt: 120_000 }),
      getProtocolLabels('basic'),
      0,
    ).at(-1),
  ).toEqual(['then', 'held since 120 ms']);
});

describe('Multi-Paxos message rows', () => {
  const ballot = { round: 1, server: 3 };
  const [lower, higher] = [
    { round: 1, server: 2 },
    { round: 2, server: 4 },
  ];
  const says = (message: TracedMessage['message'], focus = 1) =>
    getMessageTooltipRows(
      createMessageFlight({ message: createTracedMessage({ message }) }),
      getProtocolLabels('multi'),
      focus,
    )
      .slice(0, -2)
      .map((line) => line.join(' '));
  const way = (message: TracedMessage['message']) =>
    describeMessageRoute(createTracedMessage({ message }));
  const votes = intMap([[2, { ballot: lower, value: 'B' }]]);
  const p1b = { kind: 'p1b', ballot, promised: ballot, cleared: 0, attempt: 0 } as const;
  const p2b = { kind: 'p2b', ballot, slot: 2, attempt: 0 } as const;

  test('a P1B shows its promise, votes and decisions', () => {
    expect(says({ ...p1b, accepted: votes, decided: intMap([[1, 'A']]) })).toEqual([
      'answer promised, for every slot',
      'accepted {2 → (B, 1.S2)}',
      'decided {1 → A}',
      'cleared up to nothing',
    ]);
    expect(says({ ...p1b, accepted: intMap([]), decided: intMap([]) })).toContain('accepted {}');
    const no = {
      ...p1b,
      promised: higher,
      accepted: intMap<never>([]),
      decided: intMap<never>([]),
    };
    expect(says(no)).toEqual(['answer no: it promised 2.S4']);
    expect(way(no)).toBe('S1 → S3');
  });

  test('a long vote list is cut to the slots around the focus', () => {
    const many = intMap(range(1, 9).map((slot) => [slot, { ballot: lower, value: `v${slot}` }]));
    const [, told] = says({ ...p1b, accepted: many, decided: intMap([]) }, 7);
    expect(told).toBe(
      'accepted {… 4 more, 5 → (v5, 1.S2), 6 → (v6, 1.S2), 7 → (v7, 1.S2), 8 → (v8, 1.S2), … and 1 more}',
    );
  });

  test('phase 2 shows the value and the reply', () => {
    const p2a = { kind: 'p2a', ballot, slot: 2, value: 'B', decidedUpTo: 1, attempt: 0 } as const;
    expect(says(p2a)).toEqual(['value B', 'decided up to slot 1']);
    expect(says({ ...p2a, decidedUpTo: 0 })).toEqual(['value B', 'decided up to nothing']);
    expect(way(p2a)).toBe('S1 → S3, slot 2');
    expect(says({ ...p2b, accepted: true, promised: ballot })).toEqual([
      'answer accepted',
      'promised 1.S3',
    ]);
    expect(says({ ...p2b, accepted: false, promised: higher })).toEqual([
      'answer no: not accepted',
      'promised 2.S4',
    ]);
  });

  test('heartbeats, their replies, and decisions', () => {
    expect(says(heartbeatMessage)).toEqual(['decided up to slot 3', 'cleared up to slot 2']);
    const reply = {
      kind: 'heartbeat-reply',
      ballot,
      promised: ballot,
      decidedUpTo: 3,
      beat: 7,
    } as const;
    expect(says({ ...reply, executed: 2 })).toEqual([
      'applied up to slot 2',
      'was told decided slot 3',
      'promised 1.S3',
    ]);
    const decision = {
      kind: 'decision',
      ballot,
      first: 2,
      values: ['B', 'no-op'],
      beat: 7,
    } as const;
    expect(says(decision)).toEqual(['decided {2 → B, 3 → no-op}']);
    expect(way(decision)).toBe('S1 → S3, slots 2 to 3');
  });
});

const range = (first: number, last: number) =>
  Array.from({ length: last - first + 1 }, (_, i) => first + i);

/** Builds an IntMap, as a log uses, for slots below 16. */
function intMap<T>(entries: readonly (readonly [number, T])[]): IntMap<T> {
  const items: (T | null)[] = Array.from({ length: 16 }, () => null);
  for (const [slot, entry] of entries) items[slot] = entry;
  return { size: entries.length, chunks: entries.length > 0 ? [{ base: 0, items }] : [] };
}
