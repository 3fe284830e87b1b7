import { expect, test } from 'vitest';
import type { TracedMessage } from '../../session/selectors/runTrace';
import { getDensityPaths, getMessagePhase } from './density';
import { layoutLanes } from './lanes';
import { createTracedMessage, heartbeatMessage } from './messageFlight.testkit';

const lanes = layoutLanes([1, 2, 3], 300, true, 1);
const pathsOf = (all: readonly TracedMessage[], count = all.length) =>
  getDensityPaths(
    all,
    count,
    { scale: { origin: 0, perPx: 1000 }, from: 0, to: all.at(-1)?.sentAt ?? 0 },
    lanes,
  );
const bars = (path: string) => path.split('M').length - 1;

test('one bar per server, column and phase', () => {
  const messages = Array.from({ length: 3000 }, (_, i) =>
    createTracedMessage({ id: i + 1, from: (i % 3) + 1, sentAt: i * 10, dueAt: i * 10 + 50 }),
  );
  const paths = pathsOf(messages);
  // 30 ms are 30 pixels: eight columns on three lanes.
  expect(bars(paths['phase-1'])).toBe(24);
  expect(paths['phase-2']).toBe('');
  expect(bars(pathsOf(messages, 401)['phase-1']), 'nothing that is sent later').toBe(4);
});

test('never more than 1 200 columns, however wide', () => {
  const messages = Array.from({ length: 5000 }, (_, i) =>
    createTracedMessage({ id: i + 1, sentAt: i * 100_000 }),
  );
  const paths = pathsOf(messages);
  expect(bars(paths['phase-1'])).toBeLessThanOrEqual(1201);
});

test('no messages give an empty path', () => {
  expect(pathsOf([])['phase-1']).toBe('');
});

test('messages of both protocols are counted by phase, with rejections separate', () => {
  const [low, high] = [
    { round: 1, server: 1 },
    { round: 2, server: 3 },
  ];
  const p2b = { kind: 'p2b', ballot: low, slot: 1, promised: low, attempt: 0 } as const;
  const sent: TracedMessage['message'][] = [
    { kind: 'p1a', ballot: low, attempt: 0 },
    { ...p2b, accepted: true },
    { ...p2b, accepted: false, promised: high },
    { kind: 'decision', ballot: low, first: 1, values: ['x'], beat: 1 },
    heartbeatMessage,
  ];
  expect(sent.map((message) => getMessagePhase(createTracedMessage({ message })))).toEqual([
    'phase-1',
    'phase-2',
    'reject',
    'phase-3',
    'pulse',
  ]);
  const slides = Array.from({ length: 10 }, (_, i) =>
    createTracedMessage({ message: heartbeatMessage, sentAt: i }),
  );
  const paths = pathsOf(slides);
  expect(bars(paths.pulse)).toBe(1);
  expect(paths['phase-1']).toBe('');
});
