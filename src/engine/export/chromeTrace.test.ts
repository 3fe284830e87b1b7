import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  anyRun,
  createKvRun,
  createStartRun,
  getByteSize,
  groupBy,
  HOSTILE_TEXTS,
  roundTripUtf8,
} from '#testing/engine/export/runs.testkit';
import { scaleCount, scaleMinimum } from '#testing/lib/scale.testkit';
import { type ChromeTraceEvent, writeChromeTrace } from './chromeTrace.ts';
import { getFinalSnapshot, type RecordedRun } from './recordedRun.ts';

function eventsIn(text: string): readonly ChromeTraceEvent[] {
  const file = JSON.parse(roundTripUtf8(text)) as {
    readonly traceEvents: readonly ChromeTraceEvent[];
  };
  return file.traceEvents;
}

const endOf = ({ ts = 0, dur = 0 }: ChromeTraceEvent) => ts + dur;

/** Slices of one thread that overlap and do not nest. */
function overlaps(events: readonly ChromeTraceEvent[]): string[] {
  const slices = events.filter(({ ph }) => ph === 'X');
  return [...groupBy(slices, ({ tid }) => tid).values()].flatMap((thread) => {
    const sorted = thread.toSorted((a, b) => (a.ts ?? 0) - (b.ts ?? 0) || endOf(b) - endOf(a));
    const open: ChromeTraceEvent[] = [];
    return sorted.flatMap((slice) => {
      while (open.length > 0 && endOf(open.at(-1) as ChromeTraceEvent) <= (slice.ts ?? 0))
        open.pop();
      const around = open.at(-1);
      open.push(slice);
      return around && endOf(around) < endOf(slice) ? [`${around.name} and ${slice.name}`] : [];
    });
  });
}

/** All violations of the format's rules. */
function objections(events: readonly ChromeTraceEvent[]): string[] {
  const found = overlaps(events);
  const pairs = (begin: string, end: string) => {
    const ids = (ph: string) => events.filter((event) => event.ph === ph).map(({ id }) => id);
    const [begun, ended] = [ids(begin), ids(end)];
    if (new Set(begun).size < begun.length) found.push(`an id begins twice with ${begin}`);
    if (begun.toSorted().join() !== ended.toSorted().join()) found.push(`${begin} without ${end}`);
  };
  pairs('b', 'e');
  pairs('s', 'f');
  const slices = events.filter(({ ph }) => ph === 'X');
  for (const { ph, id, tid, ts, dur, name } of events) {
    if (ph === 'X' && !((dur ?? -1) >= 0)) found.push(`${name}: no length`);
    if (ph !== 'M' && !(Number.isSafeInteger(ts) && (ts ?? -1) >= 0))
      found.push(`${name}: no time`);
    const isFlow = ph === 's' || ph === 'f';
    if (isFlow && !slices.some((slice) => slice.tid === tid && slice.ts === ts))
      found.push(`flow ${id} has no slice`);
  }
  return found;
}

test('the trace of any run is valid: slices nest, pairs are complete, arrows have ends', {
  tags: ['slow'],
}, async () => {
  let [slices, flows, away] = [0, 0, 0];
  await fc.assert(
    fc.property(anyRun, (run) => {
      const { text, told } = writeChromeTrace(run);
      const events = eventsIn(text);
      expect(objections(events)).toEqual([]);
      expect(told).toBe(run.steps.length);
      const messages = events.filter(({ ph }) => ph === 'b').length;
      expect(messages).toBe(getFinalSnapshot(run).world.sent);
      slices += events.filter(({ ph }) => ph === 'X').length;
      flows += events.filter(({ ph }) => ph === 's').length;
      away += events.filter(({ name }) => name === 'crashed' || name === 'paused').length;
    }),
    { numRuns: scaleCount(100) },
  );
  expect(slices).toBeGreaterThan(scaleMinimum(1_500));
  expect(flows).toBeGreaterThan(scaleMinimum(500));
  expect(away).toBeGreaterThan(scaleMinimum(50));
});

test('servers and clerks are threads, a step is a slice, a message an arrow', () => {
  const events = eventsIn(writeChromeTrace(createKvRun('v')).text);
  const names = events.filter(({ name }) => name === 'thread_name').map(({ args }) => args);
  expect(names).toEqual(['S1', 'S2', 'S3', 'C1', 'C2'].map((name) => ({ name })));
  const sent = events.find(({ ph, name }) => ph === 'b' && name.startsWith('prepare '));
  expect(sent).toMatchObject({ cat: 'message', args: { from: 'S1', to: 'S2' } });
  const slice = events.find(({ name }) => name === `receive ${sent?.name}`);
  expect(slice).toMatchObject({
    ph: 'X',
    args: { rules: expect.arrayContaining(['acceptor.promise']) },
  });
});

describe('any text is handled:', () => {
  test.each(HOSTILE_TEXTS.map((value) => [JSON.stringify(value), value]))('%s', (_shown, value) => {
    for (const run of [createStartRun(value), createKvRun(value, 'multi')])
      expect(objections(eventsIn(writeChromeTrace(run).text))).toEqual([]);
  });

  test('and a megabyte value is truncated, with its length', () => {
    const written = writeChromeTrace(createStartRun('x'.repeat(1_000_000)));
    expect(getByteSize(written)).toBeLessThan(50_000);
    expect(written.text).toContain('1\u00a0000\u00a0000 characters');
  });
});

test('a run with user actions stays valid wherever it is cut off', { tags: ['slow'] }, async () => {
  let cut = 0;
  await fc.assert(
    fc.property(anyRun, fc.integer({ min: 4_000, max: 30_000 }), (run, max) => {
      const { text, told, of } = writeChromeTrace(run, max);
      if (text === '') return;
      if (told < of) cut++;
      expect(objections(eventsIn(text))).toEqual([]);
    }),
    { numRuns: scaleCount(100) },
  );
  expect(cut).toBeGreaterThan(scaleMinimum(20));
});

test('overflow is dropped from the end, and the rest is valid', () => {
  const run: RecordedRun = createKvRun('v', 'multi');
  const whole = writeChromeTrace(run);
  for (const max of [10_000, 20_000, 40_000]) {
    const cut = writeChromeTrace(run, max);
    expect(cut.told).toBeLessThan(whole.told);
    expect(cut.told).toBeGreaterThan(0);
    expect(getByteSize(cut)).toBeLessThanOrEqual(max);
    expect(objections(eventsIn(cut.text))).toEqual([]);
  }
  expect(writeChromeTrace(run, 2_001)).toEqual({ text: '', told: 0, of: whole.of });
});
