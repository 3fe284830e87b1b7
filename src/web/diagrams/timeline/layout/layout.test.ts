import { expect, test } from 'vitest';
import { boxesOverlap, segmentCrossesBox } from '#lib/geometry';
import { getText, type TimelineArrow } from '../types/marks.ts';
import type { TimelineModel } from '../types/timelineModel.ts';
import { LINE_HEIGHT } from './geometry/geometry.ts';
import { layoutTimeline } from './layout.ts';

/** Messages back and forth, each sent at the given time and delivered 10 ms later. */
function createModel(times: number[], slotOf = (_: number) => 'slot 1'): TimelineModel {
  const arrows = times.map(
    (time, id): TimelineArrow => ({
      id,
      from: id % 2,
      to: 1 - (id % 2),
      sent: { step: 2 * id, time },
      end: { step: 2 * id + 1, time: time + 10 },
      status: 'delivered',
      category: 'accept',
      lines: [[{ text: `accept ${id}` }, { text: slotOf(id), kind: 'slot' }]],
      name: '',
    }),
  );
  const lanes = [0, 1].map((id) => ({ id, name: `S${id}` }));
  const currentStep = 2 * times.length - 1;
  return { lanes, arrows, notes: [], spans: [], markers: [], firstStep: 0, currentStep };
}

const OPTIONS = { width: 50, height: 16, spacing: 'even', zoom: 1, maxStretch: 1 } as const;

test('even spacing gives a 10 ms message room beside a 2 s pause; real time is to scale', () => {
  const model = createModel([0, 2000]);
  const widths = (spacing: 'even' | 'time') =>
    layoutTimeline(model, { ...OPTIONS, spacing }).arrows.map(({ x1, x2 }) => x2 - x1);
  for (const width of widths('even')) expect(width).toBeGreaterThan(2);
  for (const width of widths('time')) expect(width).toBeCloseTo((48 * 10) / 2010);
});

test('the oldest messages make way, and all that remain are labelled', () => {
  const { arrows, labels } = layoutTimeline(createModel([...Array(40).keys()]), OPTIONS);
  expect(arrows.length).toBeGreaterThan(4);
  expect(arrows.length).toBeLessThan(40);
  expect(arrows.at(-1)?.arrow.id).toBe(39);
  expect(labels).toHaveLength(arrows.length);
});

test('a slot can be named only where it changes, and times are shown only if they are to scale', () => {
  const model = { ...createModel([0, 20, 40, 60], (id) => `slot ${id >> 1}`), slotNaming: 'once' };
  const { labels, ticks } = layoutTimeline(model, OPTIONS);
  const fromLeft = labels.toSorted((a, b) => a.request.step - b.request.step);
  expect(fromLeft.map(({ request }) => request.rows[0]?.[1]?.text)).toEqual([
    'slot 0',
    undefined,
    'slot 1',
    undefined,
  ]);
  expect(ticks).toEqual([]);
  expect(layoutTimeline(model, { ...OPTIONS, spacing: 'time' }).ticks).not.toEqual([]);
});

test('a broadcast has one label, even if one is asked for on each copy', () => {
  const model = createModel([0]);
  const [first] = model.arrows as [TimelineArrow];
  const arrows = [first, { ...first, id: 1, to: 2, end: { step: 2, time: 12 } }];
  const lanes = [0, 1, 2].map((id) => ({ id, name: `S${id}` }));
  const layout = layoutTimeline({ ...model, lanes, arrows, currentStep: 2 }, OPTIONS);
  expect([layout.arrows.length, layout.labels.length]).toEqual([2, 1]);
  expect(layout.placeExtraLabels([0, 1], [])).toEqual([]);
});

test('a series of equal heartbeats has one label, and so have their replies', () => {
  const model = createModel([0, 20, 40, 60]);
  const arrows = model.arrows.map((arrow): TimelineArrow => {
    const category = arrow.from === 0 ? 'heartbeat' : 'heartbeat-reply';
    return { ...arrow, category, lines: [[{ text: category }]] };
  });
  const layout = layoutTimeline({ ...model, arrows }, OPTIONS);
  expect([layout.arrows.length, layout.labels.length]).toEqual([4, 2]);
});

test('a single slot is named once in the footnote, several on every arrow', () => {
  const single = layoutTimeline(createModel([0, 20]), OPTIONS).model;
  expect([single.footnote, single.arrows[0]?.lines[0].length]).toEqual(['slot 1', 1]);
  const several = layoutTimeline(
    createModel([0, 20], (id) => `slot ${id}`),
    OPTIONS,
  ).model;
  expect([several.footnote, several.arrows[0]?.lines[0].length]).toEqual([undefined, 2]);
});

test('a longer wait gets a longer bar, even if more happens during the shorter one', () => {
  const model = createModel([0, 20]);
  const at = (step: number) => ({ step, time: 0 });
  const waits: TimelineModel['waits'] = [
    { lane: 0, from: at(0), to: at(4), status: 'expired', label: 'first', ms: 50 },
    { lane: 0, from: at(4), to: at(5), status: 'running', label: 'second', ms: 70 },
  ];
  const { xOf } = layoutTimeline({ ...model, waits }, OPTIONS);
  expect((xOf(5) - xOf(4)) / (xOf(4) - xOf(0))).toBeCloseTo(70 / 50);
});

/** Everything before this message is past. */
function focusOn(model: TimelineModel, first: number): TimelineModel {
  const arrows = model.arrows.map((arrow) =>
    arrow.id < first ? { ...arrow, focus: 'past' } : arrow,
  );
  return { ...model, arrows, focusStep: 2 * first };
}

const createExchange = (length: number) => createModel([...Array(length).keys()]);

test('past arrows are narrow and have no label, unless one is asked for', () => {
  const layout = layoutTimeline(focusOn(createExchange(20), 18), OPTIONS);
  expect(layout.arrows).toHaveLength(20);
  expect(layout.labels.map(({ request }) => request.arrow.id).sort()).toEqual([18, 19]);
  expect(getText(layout.placeExtraLabels([3], [])[0].request.rows)).toBe('accept 3');
});

test('a label stands beside its arrow and covers no other', () => {
  const { arrows, labels } = layoutTimeline(focusOn(createExchange(6), 0), OPTIONS);
  expect(labels).toHaveLength(6);
  for (const { request, box } of labels) {
    expect(arrows.filter((one) => segmentCrossesBox(one, box))).toEqual([]);
    const around = { ...box, x: box.x - 0.5, width: box.width + 1 };
    expect(segmentCrossesBox(arrows[request.arrow.id], around)).toBe(true);
  }
});

test('two labels that want the same place do not overlap', () => {
  const notes = ['proposes', 'tries again'].map((text, step) => ({
    lane: 0,
    at: { step, time: 10 * step },
    kinds: ['proposal'],
    lines: [[{ text }]],
  }));
  const { labels } = layoutTimeline({ ...createModel([0]), arrows: [], notes }, OPTIONS);
  expect(labels).toHaveLength(2);
  expect(boxesOverlap(labels[0].box, labels[1].box)).toBe(false);
});

test('a focus that does not fit loses its oldest labels, not its arrows or what is pointed at', () => {
  const model = focusOn(createExchange(12), 0);
  const arrows = model.arrows.with(1, { ...model.arrows[1], focus: 'pointed' });
  const layout = layoutTimeline({ ...model, arrows }, { ...OPTIONS, width: 38 });
  const labelled = layout.labels.map(({ request }) => request.arrow.id);
  expect(layout.arrows).toHaveLength(12);
  expect(labelled).toEqual(expect.arrayContaining([1, 9, 10, 11]));
  expect(labelled).not.toContain(4);
});

test('a span that has ended is named only if the label fits along it', () => {
  const getLabels = (last: number) => {
    const spans = [
      { lane: 1, kind: 'cut-off', from: { step: -1 }, to: { step: last }, label: 'cut off' },
    ];
    const { labels } = layoutTimeline({ ...focusOn(createExchange(12), 11), spans }, OPTIONS);
    return labels.map(({ request }) => getText(request.rows));
  };
  expect(getLabels(23)).toContain('cut off');
  expect(getLabels(0)).not.toContain('cut off');
});

test('messages that travel side by side share a label that lists them', () => {
  const model = createModel([0]);
  const arrows = [1, 2].map((id) => ({
    ...model.arrows[0],
    id,
    end: { step: id, time: 10 },
    lines: [[{ text: 'accept' }], [{ text: `slot ${id}`, kind: 'slot' }]],
  }));
  const { labels } = layoutTimeline({ ...model, arrows, currentStep: 2 }, OPTIONS);
  expect(labels.map(({ request }) => getText(request.rows))).toEqual(['accept slot 1 slot 2']);
});

test('messages in flight that were sent in different steps keep a label each', () => {
  const model = createModel([0]);
  const arrows = [1, 2].map((id) => ({
    ...model.arrows[0],
    id,
    status: 'pending',
    sent: { step: id, time: 0 },
    end: { step: 2 + id, time: 10 },
    lines: [[{ text: 'accept' }], [{ text: `slot ${id}`, kind: 'slot' }]],
  }));
  const { labels } = layoutTimeline({ ...model, arrows, currentStep: 2 }, OPTIONS);
  expect(labels.map(({ request }) => getText(request.rows))).toEqual([
    'accept slot 1',
    'accept slot 2',
  ]);
});

test('a low diagram has room for a label below its last lane, and covers no arrow', () => {
  const model = createModel([0, 20]);
  const lanes = [-3, -2, -1, 1, 0].map((id) => ({ id, name: `S${id}` }));
  const layout = layoutTimeline(
    { ...model, lanes, focusStep: 0 },
    { ...OPTIONS, width: 20, height: 15 },
  );
  expect(layout.labels.map(({ cost }) => cost < 1)).toEqual([true, true]);
  expect(layout.lanes.bottom - layout.lanes.yOf(0)).toBeGreaterThan(LINE_HEIGHT + 0.15);
});

test('a plan is fitted again when the width changes', () => {
  const plan = focusOn(createExchange(6), 0);
  const getRightEnd = (width: number) =>
    layoutTimeline({ ...plan, plan }, { ...OPTIONS, width, maxStretch: 4 }).arrows.at(-1).x2;
  expect(getRightEnd(60)).toBeGreaterThan(45);
  expect(getRightEnd(40)).toBeLessThanOrEqual(40);
});
