import { range } from 'd3-array';
import { expect, test } from 'vitest';
import { getProtocolLabels } from '#engine/snapshot/protocolLabels';
import { loadBundled } from '#testing/engine/scenario/catalogue.testkit';
import { buildLessonLog } from '../diagrams/log/model/buildLessonLog.ts';
import { withSlideFocus } from '../diagrams/log/model/slideFocus.ts';
import { layoutTimeline } from '../diagrams/timeline/layout/layout.ts';
import { getText } from '../diagrams/timeline/types/marks.ts';
import { getRunFrames } from './timeline/runFrames.ts';
import { buildSlideTimeline } from './timeline/slideTimeline.ts';

const findFrame = (id, number) =>
  getRunFrames(loadBundled(id), 'papers').find(({ slide }) => slide === number - 1);

/** The cells of a slide's log, by column. */
function listCells(id, number) {
  const { source, options, focusStep } = findFrame(id, number);
  const targets = options.point;
  const labels = getProtocolLabels(source.snapshot.protocol);
  const build = (snapshot) =>
    buildLessonLog({ ...source, snapshot, options, labels, targets, slot: labels.first }).model;
  const end = build(source.snapshot);
  const start = build(source.records.snapshotAt(focusStep - 1));
  const model = withSlideFocus(end, { targets, start, end });
  return range(model.columnCount).map((index) => model.getColumn(index).cells);
}

test('a column fades as a whole while the slide is about another, and returns once it is applied', () => {
  const listFaded = (number) =>
    listCells('why-paxos/hole', number).map((cells) => cells.filter((one) => one.isFaded).length);
  expect(listFaded(4)).toEqual([0, 3]);
  expect(listFaded(5)).toEqual([0, 0]);
});

test('only the row that has caught up is outlined', () => {
  const columns = listCells('course/12-leader-garbage-collection-five', 3);
  const servers = columns.map((cells) =>
    cells.flatMap((one, row) => (one.hasCaughtUp ? row + 1 : [])),
  );
  expect(servers).toEqual([[4], [4], [4], [4]]);
});

test('a replaced vote stays in its cell for one slide', () => {
  const listReplaced = (number) =>
    listCells('why-paxos/ask-first', number)[0].flatMap(({ replacedText }) => replacedText ?? []);
  expect([2, 3, 4].map(listReplaced)).toEqual([[], ['a=y'], []]);
});

test.each([
  ['why-paxos/split-vote', 5, 'a=x', 'a=y'],
  ['course/08-garbage-collection', 4, 'k+=a', 'no-op'],
  ['course/10-takeover', 4, 'Y', 'no-op'],
  ['course/13-change-at-once', 6, 'X', 'Y'],
  ['bugs/forget-at-own-Done', 6, 'A', 'B'],
  ['bugs/merge-without-ballots', 6, 'B', 'A'],
])('%s marks both choices on slide %i', (id, number, ...values) => {
  const { source, focusStep, options, highlight } = findFrame(id, number);
  const model = buildSlideTimeline(source, focusStep, options, highlight);
  const { labels } = layoutTimeline(model, { width: 38, height: 20, spacing: 'even', zoom: 1 });
  const text = labels.map(({ request }) => getText(request.rows)).join();
  for (const value of values) expect(text).toContain(`★ ${value}`);
});
