import { expect, test } from 'vitest';
import { getBundledScenarios } from '../scenario/bundledScenarios.testkit';
import { COURSE_LESSONS } from '../scenario/course/course';
import { getSlides } from '../session/slides';
import { boxesOverlap } from '../ui/diagrams/timeline/geometry';
import { hasWindowMoved } from '../ui/diagrams/timeline/layout';
import { layoutSeries } from '../ui/diagrams/timeline/series';
import { createSlideSeries, findSlideRange } from './slideSeries';

/** The plot of a 1280 x 720 slide, in em, and its width beside a log. */
const WIDTH_BESIDE_LOG = 36;
const SLIDE = { width: 59.7, height: 22.5, spacing: 'even', zoom: 1, maxStretch: 3.6 } as const;

const load = (id: string) => getBundledScenarios('.').load(`${id}.json`);

/** The layouts of the run's first timeline and of those that directly follow it. */
function layOut(id: string) {
  const scenario = load(id);
  const slide = getSlides(scenario).findIndex(({ show }) => show?.includes('timeline'));
  const series =
    slide >= 0 && createSlideSeries(scenario, findSlideRange(scenario, slide), 'papers');
  const width = getSlides(scenario)[slide]?.show?.includes('log') ? WIDTH_BESIDE_LOG : SLIDE.width;
  return series ? { series, layouts: layoutSeries(series, { ...SLIDE, width }) } : null;
}

const runs = COURSE_LESSONS.flatMap(({ scenarios }) => scenarios).flatMap((id) => {
  const laidOut = layOut(id);
  return laidOut ? { id, ...laidOut } : [];
});

test('the duel moves its window only when it is full', () => {
  const layouts = layOut('course/04-dueling-proposers-livelock')?.layouts ?? [];
  const moves = layouts.slice(1).map((layout, i) => hasWindowMoved(layouts[i], layout));
  expect(moves).toEqual([false, true, false, true, false]);
});

test('a message in flight already ends where it will arrive', () => {
  const [, , question, answer] = layOut('course/04-dueling-proposers-livelock')?.layouts ?? [];
  const pending = question.arrows.filter(({ arrow }) => arrow.status === 'pending');
  const later = answer.arrows.filter(({ arrow }) =>
    pending.some((one) => one.arrow.id === arrow.id),
  );
  expect(later.map(({ arrow }) => arrow.status)).toContain('delivered');
  expect(later.map(({ x2 }) => x2)).toEqual(pending.map(({ x2 }) => x2));
});

test('an answer keeps the window of its question', () => {
  const moved = runs.flatMap(({ id, series, layouts }) =>
    layouts.flatMap((layout, i) =>
      i > 0 && series.isPaired(i) && hasWindowMoved(layouts[i - 1], layout) ? `${id} ${i + 1}` : [],
    ),
  );
  expect(moved).toEqual([]);
});

test.each(runs)('$id: no labels overlap, and no times are printed on the axis', ({ layouts }) => {
  for (const { labels, ticks } of layouts) {
    expect(ticks.filter(({ text }) => /\d/.test(text))).toEqual([]);
    for (const [i, { box }] of labels.entries())
      expect(labels.slice(0, i).filter((other) => boxesOverlap(box, other.box))).toEqual([]);
  }
});

test('beside a log, the messages of earlier slides are quiet', () => {
  const [, , third] = layOut('course/09-leader')?.layouts ?? [];
  const loud = third.arrows.filter(({ arrow }) => !arrow.isQuiet).map(({ arrow }) => arrow.name);
  expect(loud).toEqual(Array(4).fill(expect.stringContaining('slot 2')));
  expect(third.arrows.length).toBeGreaterThan(loud.length);
});

test('a backoff that begins before the window does not state its length', () => {
  const labels = layOut('course/04-backoff')?.layouts.map(({ model }) => model.waits?.[0]?.label);
  expect(labels?.slice(1, 3)).toEqual(['backs off for 300 ms', 'backoff ends']);
});

test.each([
  ['course/04-dueling-proposers-livelock', 3, 'promise 1.S3'],
  ['course/04-backoff', 3, '★ banana is chosen'],
  ['course/09-leader', 3, 'accept 1.S1 X decided ≤ 1'],
  ['course/10-takeover-no-op', 2, 'accept 1.S3 no-op slot 1'],
  ['course/12-leader-garbage-collection-three', 2, 'S2 replies: applied ≤ 4'],
])('%s, timeline %i has “%s”, and no label covers another arrow', (id, slide, text) => {
  const labels = layOut(id)?.layouts[slide - 1].labels ?? [];
  const texts = labels.map(({ request }) =>
    request.rows
      .flat()
      .map((part) => part.text)
      .join(' '),
  );
  expect(texts).toContain(text);
  expect(labels.filter(({ crossings }) => crossings >= 1)).toEqual([]);
});
