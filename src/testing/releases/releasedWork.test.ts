// @vitest-environment happy-dom

import { beforeEach, describe, expect, test } from 'vitest';
import recording from '../../../fixtures/releases/3766786a/commands/recording-19.json';
import draft from '../../../fixtures/releases/3766786a/draft.json';
import playlist from '../../../fixtures/releases/3766786a/playlist.json';
import playlistLink from '../../../fixtures/releases/3766786a/playlist-link.json';
import recent from '../../../fixtures/releases/3766786a/recent-runs.json';
import recordingPage from '../../../fixtures/releases/3766786a/recording-page.json';
import { openTab, reopenTab } from '../web/startup/tab.testkit';
import { perform, readLesson } from '../web/startup/uses.testkit';

beforeEach(() => {
  localStorage.clear();
  sessionStorage.clear();
});

async function readAfterEachUndo(tab, count, read = ({ state }) => state().eventIndex) {
  const seen = [];
  while (seen.length < count) {
    await perform(tab, 'undo');
    seen.push(read(tab));
  }
  return seen;
}

describe('the recent runs of 3766786a', () => {
  test('are behind Undo in their tab', async () => {
    const tab = await reopenTab(recent);
    expect(tab.state()).toMatchObject({ eventIndex: recent.event, branches: { length: 2 } });
    expect(await readAfterEachUndo(tab, 9)).toEqual(recent.afterEachUndo);
  });

  test.each([0, 1, 2])('are listed once, and number %i has its branches and Undo', async (i) => {
    for (const [key, value] of Object.entries(recent.localStorage))
      localStorage.setItem(key, value);
    const tab = await openTab('#view=sandbox');
    const titles = tab.session.sharing.listRuns().map(({ title }) => title);
    expect(titles).toEqual(recent.recentRuns.map(({ title }) => title));
    await perform(tab, 'recentRun', i);
    const { event, afterEachUndo } = recent.recentRuns[i];
    expect(tab.state()).toMatchObject({ eventIndex: event, branches: { length: 2 } });
    expect(await readAfterEachUndo(tab, 3)).toEqual(afterEachUndo);
  });
});

test('the draft of 3766786a keeps its texts, and Undo through its edits and actions', async () => {
  function read(tab) {
    const { draft: edits, slides, questions } = readLesson(tab);
    return {
      event: tab.state().eventIndex,
      slides: slides.length,
      title: edits?.title ?? tab.state().scenario.title,
      notes: slides[1]?.notes ?? '',
      hasQuestion: questions.some(({ question }) => question === draft.unfinishedQuestion),
    };
  }
  const tab = await reopenTab(draft);
  expect(read(tab)).toEqual({ ...draft.afterEachUndo[0], hasQuestion: true });
  expect([tab.session.drafts.store.getState().all.length, tab.session.sharing.listRuns()]).toEqual([
    1,
    [],
  ]);
  expect(await readAfterEachUndo(tab, 7, read)).toEqual(draft.afterEachUndo);
});

test('the saved file of 3766786a opens at its moment', async () => {
  const { session, state } = await openTab('#view=sandbox');
  await session.scenarios.openText(JSON.stringify(recording));
  const { opensAt, end } = recordingPage;
  expect([state().eventIndex, state().length]).toEqual([opensAt.event, end.event]);
});

test.each(['link', 'file'])('the playlist of 3766786a opens from its %s', async (source) => {
  const { session, state } = await openTab(source === 'link' ? playlistLink.hash : '#view=stage');
  if (source === 'file') await session.scenarios.openText(JSON.stringify(playlist));
  for (const [at, start] of playlistLink.slides.entries()) {
    session.lessonPlayer.goToSlide(at);
    expect(state().lesson.text.replaceAll('**', '').replace('\n', ' ')).toContain(start);
  }
});
