import fc from 'fast-check';
import { expect, test } from 'vitest';
import { openRun } from '../../session/facts/clicks.testkit';
import { layoutTimeline } from '../../ui/diagrams/timeline/layout';
import { getText } from '../../ui/diagrams/timeline/model';
import { buildFocusedTimeline } from './focusedTimeline';
import { layoutRunMarks } from './runMarks';

function playDemo() {
  const run = openRun({});
  run.call(0, 'put', 'x');
  run.goByPhase(5);
  run.act({ type: 'drop', wire: run.state().snapshot.world.wires.find(({ to }) => to === 101).id });
  for (const act of [
    () => run.act({ type: 'crash', node: 3 }),
    () => run.call(0, 'put', 'y'),
    () => run.act({ type: 'restart', node: 3 }),
    () => run.call(0, 'get'),
  ]) {
    run.rest();
    act();
  }
  run.rest();
  return run;
}

test('each request, fault and repair has a mark with a name', () => {
  expect(
    layoutRunMarks(playDemo().source(), 55).map(({ text, name }) => `${text}: ${name}`),
  ).toEqual([
    'a=x: Go to the outcome of a=x',
    '✕ reply: Go to where S1’s reply was dropped',
    '✕ S3: Go to where S3 crashed',
    'a=y: Go to the outcome of a=y',
    '↻ S3: Go to where S3 restarted',
    'get a: Go to the outcome of get a',
  ]);
});

test('a merged mark says in words what its number counts', () => {
  const requests = [1, 2, 3].map((eventIndex) => ({ eventIndex, value: 'x' }));
  expect(layoutRunMarks({ trace: { requests, actions: [] }, length: 3 }, 4)).toMatchObject([
    { text: '+3', count: 3, name: 'Go to the outcome of x, the first of 3 requests and faults' },
  ]);
});

test('the whole run has a label for each of them', () => {
  const filter = { slot: null, showsRoutine: false, showsPolls: false };
  const model = buildFocusedTimeline(playDemo().source(), { filter, zoom: 0 });
  const { labels } = layoutTimeline(model, {
    width: 80,
    height: 30,
    zoom: 0,
    maxStretch: 4,
    spacing: 'even',
  });
  const texts = labels.map(({ request }) => getText(request.rows)).join('|');
  for (const text of [
    'request a=x',
    'reply dropped',
    'crashed',
    'request a=y',
    'restart',
    'request get a',
  ])
    expect(texts).toContain(text);
});

test('marks never overlap or leave the slider, count every action once, and read few events', () => {
  const gaps = fc.array(
    fc.oneof(fc.integer({ min: 1, max: 3 }), fc.integer({ min: 1, max: 300 })),
    { maxLength: 2000, size: 'max' },
  );
  fc.assert(
    fc.property(gaps, fc.integer({ min: 10, max: 120 }), (steps, width) => {
      let [length, reads] = [0, 0];
      const actions = steps.map((gap) => {
        length += gap;
        return length;
      });
      function eventAt(at) {
        reads++;
        return Number.isFinite(at) ? { type: 'crash', node: 1 } : undefined;
      }
      const marks = layoutRunMarks(
        { trace: { requests: [], actions }, records: { eventAt }, length },
        width,
      );
      for (const [i, { left, width: own }] of marks.entries()) {
        expect(left).toBeGreaterThanOrEqual(0);
        expect(left + own).toBeLessThanOrEqual((marks[i + 1]?.left ?? width) + 1e-6);
      }
      const counts = marks.map(({ name }) => Number(/first of (\d+)/.exec(name)?.[1] ?? 1));
      expect(counts.reduce((a, b) => a + b, 0)).toBe(actions.length);
      expect(reads).toBeLessThan(width);
    }),
  );
});

test('what lies beyond the length of the run has no mark, in any width', () => {
  const source = playDemo().source();
  const moments = [...source.trace.requests.map((one) => one.eventIndex), ...source.trace.actions];
  for (const width of [1, 8, 55])
    for (let length = 0; length <= source.length; length++) {
      const marks = layoutRunMarks({ ...source, length }, width);
      const counts = marks.map(({ name }) => Number(/first of (\d+)/.exec(name)?.[1] ?? 1));
      const count = counts.reduce((a, b) => a + b, 0);
      const expected = moments.filter((at) => at <= length).length;
      // A narrow slider leaves out requests for the sake of faults.
      if (width === 55) expect(count).toBe(expected);
      else expect(count).toBeLessThanOrEqual(expected);
      expect(marks.filter(({ eventIndex }) => eventIndex > length)).toEqual([]);
    }
});

test.each([0.1, 0.4, 0.7, 0.9])('faults keep their marks among many requests, from %f on', (at) => {
  const requests = Array.from({ length: 100 }, (_, i) => ({ eventIndex: 10 * i + 1, value: 'x' }));
  const actions = [1000 * at, 1000 * at + 55];
  const eventAt = (index) => ({ type: index === actions[0] ? 'crash' : 'restart', node: 3 });
  const marks = layoutRunMarks(
    { trace: { requests, actions }, records: { eventAt }, length: 1000 },
    17,
  );
  expect(marks.filter(({ request }) => !request).map(({ text }) => text)).toEqual(['✕ S3', '↻ S3']);
  expect(marks.some(({ request }) => request)).toBe(true);
  for (const [i, { left, width }] of marks.entries())
    expect(left + width).toBeLessThanOrEqual((marks[i + 1]?.left ?? 17) + 1e-6);
});

test('a restart is marked as a repair, and a drop or a crash as a fault', () => {
  const kinds = layoutRunMarks(playDemo().source(), 55).map(({ kind }) => kind);
  expect(kinds).toEqual(['request', 'fault', 'fault', 'request', 'repair', 'request']);
});
