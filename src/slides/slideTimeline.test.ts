import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { loadScenarioFromText } from '../page/loadScenario';
import { createThumbnailSession } from '../screens/presentation/lecture/thumbnailSessions';
import { DEFAULT_PREFERENCES } from '../session/preferences';
import { resolveSlideHighlight } from '../session/queries/slideHighlight';
import { boxesOverlap } from '../ui/diagrams/timeline/geometry';
import { layoutTimeline } from '../ui/diagrams/timeline/layout';
import { buildSlideTimeline } from './slideTimeline';

/** The plot of a 1280 x 720 slide, in em. */
const SLIDE = { width: 68, height: 29, spacing: 'even', zoom: 1, maxStretch: 2.2 } as const;

/** @param slide counted from 1 */
function layOut(lesson: string, slide: number, caption?: string) {
  const loaded = loadScenarioFromText(readFileSync(`public/scenarios/${lesson}.json`, 'utf8'));
  if (!('scenario' in loaded)) throw new Error(`${lesson} does not load`);
  const { store, record } = createThumbnailSession(loaded.scenario, slide - 1, DEFAULT_PREFERENCES);
  const state = store.getState();
  const model = buildSlideTimeline(
    { ...state, records: record, vocabulary: 'papers' },
    record.getSlideEventIndex(slide - 2) ?? -1,
    caption ?? state.lesson.text ?? '',
    resolveSlideHighlight(state.snapshot, state.lesson.point),
  );
  return layoutTimeline(model, SLIDE);
}

test.each([
  [
    'introduction',
    7,
    [
      '★ apple is chosen',
      'crashed',
      'dropped',
      'proposes banana',
      'promise 1.S3: accepted 1.S1 apple',
      'accept 1.S3 apple',
    ],
  ],
  ['hole-and-no-op', 5, ['accept 2.S2 no-op', '★ no-op is chosen', 'hole filled']],
  ['life-of-an-append', 5, ['request k+=x C1.1', 'applied instance 0', 'reply']],
  ['who-may-forget', 2, ['Min 3', '+ Done 2']],
  [
    'multi/late-rejections-wrong',
    7,
    ['P2B 2.S4', 'rule broken S4 counted a false vote for 2.S4', 'cut off'],
  ],
  ['multi/hole-takeover', 9, ['accept 1.S3 no-op slot 1', 'accept 1.S3 B slot 2']],
  ['course/09-stable-leader-heartbeats', 2, ['heartbeat 1.S1', 'no heartbeat']],
  ['course/04-backoff', 2, ['backs off for', '★ banana is chosen']],
  ['course/09-stable-leader-clients', 1, ['not the leader: drops it']],
  ['course/12-leader-garbage-collection-three', 5, ['decided ≤ 4, cleared ≤ 3', 'applied ≤ 3']],
  ['pmmc/takeover', 5, ['accept 0.S2 x slot 2', 'accepted 0.S2 slot 2', 'accept 0.S2 y slot 3']],
])('%s, slide %i shows its point in labels that do not overlap', (lesson, slide, expected) => {
  const { labels } = layOut(lesson, slide);
  const texts = labels.map(({ request }) =>
    request.rows
      .flat()
      .map(({ text }) => text)
      .join(' '),
  );
  for (const text of expected) expect(texts.join('\n')).toContain(text);
  for (const [i, { box }] of labels.entries()) {
    expect(labels.slice(0, i).filter((other) => boxesOverlap(box, other.box))).toEqual([]);
    expect(box.x + box.width).toBeLessThan(SLIDE.width + 0.1);
  }
});

test('a lesson that is not about garbage collection does not mention Done', () => {
  const { labels } = layOut('life-of-an-append', 5);
  expect(JSON.stringify(labels.map(({ request }) => request.rows))).not.toContain('Done');
});

test('a slide about one instance shows its earlier round, and no other instance', () => {
  const names = layOut('course/06-holes-recovery', 2).arrows.map(({ arrow }) => arrow.name);
  expect(names).toContainEqual(expect.stringMatching(/^accept 1\.S1/i));
  expect(names.filter((name) => name.includes('instance 1'))).toEqual([]);
});

test('a slide on which only requests and replies move leaves out the earlier round', () => {
  const { arrows } = layOut('course/07-at-most-once-stale-read', 3);
  expect(arrows.map(({ arrow }) => arrow.category)).toEqual([
    'request',
    'reply',
    'request',
    'reply',
  ]);
});

test('heartbeats that change nothing appear only if the caption mentions them', () => {
  const count = (caption: string) =>
    layOut('multi/returning-server', 3, caption).arrows.filter(({ arrow }) =>
      arrow.category.startsWith('heartbeat'),
    ).length;
  expect(count('No heartbeat arrives.')).toBeGreaterThan(count('Time passes.'));
});

test.each(['course/06-holes', 'course/10-takeover'])('%s does not mark its bug', (lesson) => {
  expect(JSON.stringify(layOut(lesson, 1))).not.toContain('bug on');
});

test('a dropped copy of a broadcast is drawn only if the lesson mentions a loss', () => {
  const countDropped = (lesson: string, slide: number) =>
    layOut(lesson, slide).arrows.filter(({ arrow }) => arrow.status === 'dropped').length;
  expect(countDropped('course/02-two-phases-promise', 4)).toBe(0);
  expect(countDropped('course/04-dueling-proposers', 1)).toBe(1);
});

test('of the timers that did not run out, a slide draws only the one after a timeout', () => {
  const { waits } = layOut('course/04-dueling-proposers', 4).model;
  expect(waits?.map(({ label }) => label)).toEqual(['timed out: 63 ms', 'in time: under 141 ms']);
});
