import { expect, test } from 'vitest';
import type { TraceMarkKind } from '../../paxos/presenter';
import type { TraceMark } from '../../session/selectors/runTrace';
import { getLifelines } from './statusIntervals';

const mark = (kind: TraceMarkKind, server: number, at: number, eventIndex: number): TraceMark => ({
  kind,
  server,
  at,
  eventIndex,
  seq: null,
});

const marks = [
  mark('crash', 1, 100, 1),
  mark('start', 2, 120, 2),
  mark('pause', 2, 150, 3),
  mark('restart', 1, 200, 4),
  mark('resume', 2, 250, 5),
];

test('a crash lasts until the restart, and a pause until the resume', () => {
  expect(getLifelines(marks, [1, 2, 3], 5).map(({ intervals }) => intervals)).toEqual([
    [
      { from: 0, to: 100, status: 'up' },
      { from: 100, to: 200, status: 'crashed' },
      { from: 200, to: null, status: 'up' },
    ],
    [
      { from: 0, to: 150, status: 'up' },
      { from: 150, to: 250, status: 'paused' },
      { from: 250, to: null, status: 'up' },
    ],
    [{ from: 0, to: null, status: 'up' }],
  ]);
});

test('events after the cursor are ignored', () => {
  expect(getLifelines(marks, [1], 3)[0]?.intervals).toEqual([
    { from: 0, to: 100, status: 'up' },
    { from: 100, to: null, status: 'crashed' },
  ]);
});

test('a crash ends a pause, and a crash at time 0 leaves no earlier interval', () => {
  const dead = [mark('pause', 1, 0, 1), mark('crash', 1, 0, 2)];
  expect(getLifelines(dead, [1], 2)[0]?.intervals).toEqual([
    { from: 0, to: null, status: 'crashed' },
  ]);
});
