import { describe, expect, test } from 'vitest';
import { getProtocolLabels } from '../../session/selectors/protocolLabels';
import type { TraceMark } from '../../session/selectors/runTrace';
import { getLaneMarksInWindow } from './laneMarks';
import { layoutLanes } from './lanes';
import { describeMark, getMarkLabelWidth, layoutMarks, MARK_LABEL_OFFSET } from './markLabels';

const lanes = layoutLanes([1, 2, 3], 300, true, 1);
const scale = { origin: 0, perPx: 1000 };
const ballot = { round: 2, server: 1 };

const mark = (kind: TraceMark['kind'], at: number, more: Partial<TraceMark> = {}): TraceMark => ({
  kind,
  server: 1,
  at: at * 1000,
  eventIndex: at,
  seq: null,
  ...more,
});

const written = (marks: readonly TraceMark[], protocol: 'basic' | 'multi' = 'multi') =>
  layoutMarks(getLaneMarksInWindow(marks, 1e6, { from: 0, to: 1e9 }), protocol, scale, lanes);
const texts = (...told: Parameters<typeof written>) => written(...told).map(({ text }) => text);

describe('a mark’s label shows', () => {
  test('the decided slot, unless the lane’s next mark is in the way', () => {
    const [near, far] = [mark('decide', 20, { seq: 2 }), mark('decide', 60, { seq: 3 })];
    const first = mark('decide', 0, { seq: 1 });
    expect(texts([first, far])).toEqual(['1', '3']);
    expect(texts([first, near, far])).toEqual(['', '2', '3']);
    expect(texts([first, { ...near, server: 2 }])).toEqual(['1', '2']);
  });

  test('one range for slots that are decided together', () => {
    const together = [4, 5, 6].map((seq) => mark('decide', 10, { seq }));
    expect(texts(together)).toEqual(['4–6']);
  });

  test('always a new leader’s ballot, and a candidate’s if there is room', () => {
    const elect = mark('elect', 0, { ballot });
    expect(texts([elect, mark('lead', 80, { ballot })])).toEqual(['2.S1', '2.S1']);
    expect(texts([elect, mark('lead', 30, { ballot }), mark('decide', 35, { seq: 1 })])).toEqual([
      '',
      '2.S1',
      '1',
    ]);
  });

  test('the started instance in basic Paxos', () => {
    const marks = [mark('start', 0, { seq: 7 }), mark('decide', 5, { seq: 7 })];
    expect(texts(marks, 'basic')).toEqual(['7', '']);
  });
});

test('marks at the same time sit side by side', () => {
  const [one, two] = written([
    mark('decide', 10, { seq: 1 }),
    mark('forget', 10, { seq: 1, eventIndex: 11 }),
  ]);
  expect(one?.x).toBe(two?.x);
  expect(one?.offsetX).toBe(0);
  expect(two?.offsetX).toBeGreaterThan(10);
});

test('a new leader’s immediate decisions do not cover its ballot', () => {
  const [lead, decide] = written([
    mark('lead', 10, { ballot }),
    mark('decide', 10, { seq: 1, eventIndex: 10 }),
  ]);
  expect(lead?.text).toBe('2.S1');
  expect(decide?.offsetX).toBeGreaterThan(MARK_LABEL_OFFSET.x + getMarkLabelWidth('2.S1', lanes));
});

test('a mark is described in its protocol’s terms', () => {
  const tell = (one: TraceMark, protocol: 'basic' | 'multi', last = one.seq) =>
    describeMark({ mark: one, last }, getProtocolLabels(protocol));
  const decide = mark('decide', 0, { seq: 3 });
  const forget = mark('forget', 0, { seq: 4 });
  expect(tell(decide, 'basic')).toBe('S1 notes instance 3 as decided');
  expect(tell(decide, 'multi')).toBe('S1 notes slot 3 as decided');
  expect(tell(decide, 'multi', 5)).toBe('S1 notes slots 3 to 5 as decided');
  expect(tell(forget, 'basic')).toBe('S1 forgets up to instance 4');
  expect(tell(forget, 'multi')).toBe('S1 clears up to slot 4');
  expect(tell(mark('elect', 0, { ballot }), 'multi')).toBe('S1 runs phase 1 with 2.S1');
  expect(tell(mark('lead', 0, { ballot }), 'multi')).toBe('S1 leads with 2.S1');
  expect(tell(mark('stepDown', 0, { ballot }), 'multi')).toBe('S1 gives up 2.S1');
  expect(tell(mark('crash', 0), 'multi')).toBe('S1 crashes');
});
