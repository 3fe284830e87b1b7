import { expect, test } from 'vitest';
import { layoutTimeline } from './layout';
import type { TimelineArrow, TimelineModel } from './model';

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
      label: [{ text: `accept ${id}` }, { text: slotOf(id), slot: slotOf(id) }],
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
  for (const width of widths('even')) expect(width).toBeGreaterThanOrEqual(3);
  for (const width of widths('time')) expect(width).toBeCloseTo((48 * 10) / 2010);
});

test('the oldest messages make way, and all that remain are labelled', () => {
  const { arrows, labels } = layoutTimeline(createModel([...Array(40).keys()]), OPTIONS);
  expect(arrows.length).toBeGreaterThan(4);
  expect(arrows.length).toBeLessThan(40);
  expect(arrows.at(-1)?.arrow.id).toBe(39);
  expect(labels).toHaveLength(arrows.length);
});

test('a brief diagram names a slot where it changes, and shows times only if they are to scale', () => {
  const model = { ...createModel([0, 20, 40, 60], (id) => `slot ${id >> 1}`), isBrief: true };
  const { labels, ticks } = layoutTimeline(model, OPTIONS);
  expect(labels.map(({ request }) => request.rows[0]?.[1]?.text)).toEqual([
    'slot 0',
    undefined,
    'slot 1',
    undefined,
  ]);
  expect(ticks).toEqual([]);
  expect(layoutTimeline(model, { ...OPTIONS, spacing: 'time' }).ticks).not.toEqual([]);
});

test('a broadcast has one label', () => {
  const model = createModel([0]);
  const [first] = model.arrows as [TimelineArrow];
  const arrows = [first, { ...first, id: 1, to: 2, end: { step: 2, time: 12 } }];
  const lanes = [0, 1, 2].map((id) => ({ id, name: `S${id}` }));
  const layout = layoutTimeline({ ...model, lanes, arrows, currentStep: 2 }, OPTIONS);
  expect([layout.arrows.length, layout.labels.length]).toEqual([2, 1]);
});

test('a series of equal heartbeats has one label, and so have their replies', () => {
  const model = createModel([0, 20, 40, 60]);
  const arrows = model.arrows.map((arrow): TimelineArrow => {
    const category = arrow.from === 0 ? 'heartbeat' : 'heartbeat-reply';
    return { ...arrow, category, label: [{ text: category }] };
  });
  const layout = layoutTimeline({ ...model, arrows }, OPTIONS);
  expect([layout.arrows.length, layout.labels.length]).toEqual([4, 2]);
});

test('a single slot is named once in the footnote, several on every arrow', () => {
  const single = layoutTimeline(createModel([0, 20]), OPTIONS).model;
  expect([single.footnote, single.arrows[0]?.label.length]).toEqual(['slot 1', 1]);
  const several = layoutTimeline(
    createModel([0, 20], (id) => `slot ${id}`),
    OPTIONS,
  ).model;
  expect([several.footnote, several.arrows[0]?.label.length]).toEqual([undefined, 2]);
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
