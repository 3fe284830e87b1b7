import { expect, test } from 'vitest';
import { resolveSlideOptions } from '#engine/session/lesson/slideOptions';
import { DEFAULT_PREFERENCES } from '#engine/session/state/preferences';
import { getPresentationMessageName } from '#engine/session/views/presentationViews';
import { getBundledScenarios } from '#testing/engine/scenario/bundledScenarios.testkit';
import { buildClusterModel } from '../diagrams/cluster/model/clusterModel.ts';
import { getPendingMessages } from '../diagrams/cluster/model/messageModels.ts';
import { toPlainText } from '../diagrams/cluster/types.ts';
import { getText } from '../diagrams/timeline/types/marks.ts';
import {
  createThumbnailSession,
  getSlideState,
} from '../screens/presentation/deck/thumbnailSessions.ts';
import { buildSlideTimeline } from './timeline/slideTimeline.ts';

/** How the cluster draws S3's late rejection and S4's vote. */
function drawReplies(id: string, slide: number, density: 'presentation' | 'compact') {
  const scenario = getBundledScenarios('course').load(`${id}.json`);
  const { snapshot, preferences } = getSlideState(scenario, slide);
  const { messages } = buildClusterModel({
    scenario,
    snapshot,
    slot: 1,
    ...(density === 'presentation' && { slide: resolveSlideOptions(scenario, { slide }) }),
    preferences,
    messages: getPendingMessages(snapshot).filter(({ message }) => message.kind === 'p2b'),
    getMessageName: (message) => getPresentationMessageName(snapshot, message),
  });
  return messages.map(({ from, category, lines }) => [from, category, toPlainText(lines)]);
}

test.each([
  ['presentation', 'P2B 2.S1'],
  ['compact', 'P2B 2.S1'],
] as const)(
  'with late rejections counted, a %s cluster draws both replies alike',
  (density, label) => {
    expect(drawReplies('11-short-replies', 5, density)).toEqual([
      [3, 'accepted', label],
      [4, 'accepted', label],
    ]);
  },
);

test('without the bug, each reply names the request that it answers', () => {
  expect(drawReplies('11-replies-name-requests', 0, 'presentation')).toEqual([
    [3, 'reject', 'reject 1.S1; promised 2.S1'],
    [4, 'accepted', 'accepted 2.S1'],
  ]);
});

test('the timeline draws both replies alike too', () => {
  const scenario = getBundledScenarios('course').load('11-short-replies.json');
  const { store, record } = createThumbnailSession(scenario, 5, DEFAULT_PREFERENCES);
  const source = { ...store.getState(), records: record, vocabulary: 'papers' } as const;
  const { arrows } = buildSlideTimeline(
    source,
    (record.getSlideEventIndex(4) ?? -1) + 1,
    resolveSlideOptions(scenario, { slide: 5 }),
    null,
  );
  const replies = arrows.filter(({ to, status }) => to === 1 && status === 'pending');
  expect(replies.map(({ category, lines }) => [category, getText(lines)])).toEqual([
    ['accepted', 'P2B 2.S1'],
    ['accepted', 'P2B 2.S1'],
  ]);
});
