import { cumsum, range } from 'd3-array';
import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import { openRun } from '#testing/engine/narration/clicks.testkit';
import { layoutTimeline } from '../../timeline/layout/layout.ts';
import { buildFocusedTimeline } from '../../timeline/model/focusedTimeline.ts';
import { getText } from '../../timeline/types/marks.ts';
import { describeSegment, placeMapLabels } from './mapLabels.ts';
import { findCurrentRequest, findSegment, listOutages, listSegments } from './segments.ts';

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
    placeMapLabels(playDemo().source(), 55).map(({ text, name }) => `${text}: ${name}`),
  ).toEqual([
    'a=x: Go to the outcome of a=x',
    '✕ reply: Go to where S1’s reply was dropped',
    '✕ S3: Go to where S3 crashed',
    'a=y: Go to the outcome of a=y',
    '↻ S3: Go to where S3 restarted',
    'get a: Go to the outcome of get a',
  ]);
});

test('a segment names its request and instance, and an outage lasts from the crash to the restart', () => {
  const source = playDemo().source();
  const names = listSegments(source, 55).map((one) => describeSegment(source, one, 'instance'));
  expect(names).toEqual(['a=x in instance 0', 'a=y in instance 1', 'get a in instance 2']);
  const [, from, to] = source.trace.actions;
  expect(listOutages(source)).toEqual([{ from, to }]);
  expect(listOutages({ ...source, length: to - 1 })).toEqual([{ from, to: to - 1 }]);
});

test('overlapping requests share a segment', () => {
  const run = openRun({ clerks: 2 });
  run.call(0);
  run.call(1);
  run.goByPhase();
  run.call(0);
  run.goByPhase();
  expect(listSegments(run.source(), 55).map(({ requests }) => requests.length)).toEqual([2, 1]);
});

test('a shared segment takes the colour of its latest request, and then of the one that wins', () => {
  const run = openRun({});
  function proposeAndGo(node, value, phases) {
    run.act({ type: 'call', node, request: { type: 'start', seq: 0, value } });
    run.goByPhase(phases);
  }
  proposeAndGo(3, 'X', 0);
  proposeAndGo(1, 'Y', 40);
  const source = run.source();
  const [segment] = listSegments(source, 55);
  const moments = [...segment.requests.map(({ eventIndex }) => eventIndex), source.length];
  expect(moments.map((at) => findCurrentRequest(source, segment, at).value)).toEqual([
    'X',
    'Y',
    'X',
  ]);
});

test('the whole run has a label for each of them', { tags: ['slow'] }, () => {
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

/** One client's requests and some crashes, at these events. */
function createSource(requestedAt, actions, length) {
  const requests = requestedAt.map((eventIndex) => ({
    eventIndex,
    value: 'x',
    call: { clerk: 101 },
  }));
  const eventAt = vi.fn(() => ({ type: 'crash', node: 3 }));
  return { trace: { requests, actions }, records: { eventAt }, length };
}

test('labels are in order, never overlap or leave the slider, and read few events', {
  tags: ['slow'],
}, async () => {
  const gap = fc.oneof(fc.integer({ min: 1, max: 3 }), fc.integer({ min: 1, max: 300 }));
  const step = fc.record({ gap, isFault: fc.boolean() });
  const runs = fc.oneof(fc.array(step), fc.array(step, { maxLength: 2000, size: 'max' }));
  await fc.assert(
    fc.property(runs, fc.integer({ min: 10, max: 120 }), (steps, width) => {
      const events = [...cumsum(steps, (one) => one.gap)];
      const select = (isFault) => events.filter((_, i) => steps[i].isFault === isFault);
      // The last one lies beyond the track, as in a run that is being replayed.
      const source = createSource(select(false), select(true), events.at(-2) ?? 0);
      const labels = placeMapLabels(source, width);
      for (const [i, { left, width: own, eventIndex }] of labels.entries()) {
        expect(left).toBeGreaterThanOrEqual(0);
        expect(left + own).toBeLessThanOrEqual((labels[i + 1]?.left ?? width) + 1e-6);
        expect(eventIndex).toBeLessThanOrEqual(labels[i + 1]?.eventIndex ?? source.length);
      }
      expect(source.records.eventAt.mock.calls.length).toBeLessThan(width);
    }),
  );
});

test.each([0, 200, 800, 1940])(
  'among 200 requests only the faults from event %i on are marked',
  (at) => {
    const source = createSource(range(1, 2000, 10), [at, at + 55], 2000);
    for (const width of [17, 108]) {
      expect(placeMapLabels(source, width).map(({ text }) => text)).toEqual(['✕ S3', '✕ S3']);
      expect(listSegments(source, width)).toEqual([]);
    }
    expect(findSegment(source, at + 5)).toMatchObject({ from: at + 1, to: at + 11 });
  },
);

test('a restart is marked as a repair, and a drop or a crash as a fault', () => {
  const kinds = placeMapLabels(playDemo().source(), 55).map(({ kind }) => kind);
  expect(kinds).toEqual(['request', 'fault', 'fault', 'request', 'repair', 'request']);
});
