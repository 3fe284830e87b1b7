// @vitest-environment happy-dom

import { createElement } from 'react';
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { expect, onTestFinished, test, vi } from 'vitest';
import { encodeHomeworkLink } from '#engine/scenario/exercise/homework';
import { encodeScenario } from '#engine/scenario/format/encode';
import { decodeScenario } from '#engine/scenario/format/index';
import { openTestPage } from '#testing/web/startup/createPageSession.testkit';
import { openOtherTab, openTab, reload } from '#testing/web/startup/tab.testkit';
import { perform } from '#testing/web/startup/uses.testkit';
import { getEmbedChoices } from '../../../dialogs/share/embedSnippet.ts';
import { SessionProvider } from '../../../hooks/useSession.ts';
import { loadDraftSlides, updatePlaylist } from '../../../services/course/playlistEditing.ts';
import { getPresentedPlaylist } from '../../../services/course/playlists.ts';
import { recordDraftAsLesson } from '../../../services/drafts/recordDraft.ts';
import { encodePlaceLink } from '../../../services/url/placeLink.ts';
import { hasPrivateParts } from '../../../services/url/privateParts.ts';
import { saveSlides } from '../deck/pptx/saveSlides.tsx';
import { slideSaving } from '../deck/slideSaving.ts';
import { SharePlaylistButtons } from '../lecture/SharePlaylistButtons.tsx';

const FILE = JSON.stringify({
  format: 'paxoscope/1',
  title: 'Get fig chosen',
  cluster: { protocol: 'basic', edition: 3, peers: 3, delivery: 'manual' },
  script: [{ say: 'Intro' }, { start: { peer: 'S1', seq: 0, value: 'fig' } }, { say: 'Go' }],
  challenge: {
    goal: { chosen: { slot: 0 } },
    allow: ['deliver'],
    hints: ['One', 'Two'],
    solution: ['prepare', 'promise', 'accept'].map((kind) => ({ deliver: { kind } })),
  },
});

async function openExercise() {
  const page = await openTestPage('view=stage');
  const { session, state } = page;
  const decoded = decodeScenario(FILE);
  if (!decoded.ok) throw new Error(decoded.reason);
  session.open(decoded.scenario, null);
  session.exercise.startOver();
  const onSolved = vi.fn();
  session.exercise.onSolved(onSolved);

  function showSolution(): void {
    session.exercise.showSolution();
    for (let i = 0; i < 3; i++) session.exercise.stepSolution();
  }

  function deliver(...kinds: readonly string[]): void {
    for (const kind of kinds) {
      const wire = state().snapshot.world.wires.find(({ message }) => message.kind === kind)?.id;
      session.exercise.act({ type: 'deliver', wire: wire ?? 0 });
    }
  }

  const countMoves = () => session.record.getCurrentRun().path.deviations.length;
  return { ...session, onSolved, showSolution, deliver, countMoves };
}

test('moves that were taken back leave the run', async () => {
  const { exercise, lessonPlayer, showSolution, deliver, countMoves } = await openExercise();
  deliver('prepare', 'promise');
  exercise.undo();
  expect(countMoves()).toBe(1);
  showSolution();
  expect(countMoves()).toBe(3);
  exercise.startOver();
  expect(countMoves()).toBe(0);
  showSolution();
  lessonPlayer.goToSlide(0);
  expect(countMoves()).toBe(0);
});

test.each([0, 1, 2])(
  'an attempt with %i shown moves counts only if there are none',
  async (kept) => {
    const { exercise, onSolved, showSolution, deliver } = await openExercise();
    showSolution();
    exercise.undoTo(kept);
    deliver(...['prepare', 'promise', 'accept'].slice(kept));
    expect(exercise.getAttempt()?.hasReachedGoal).toBe(true);
    expect(onSolved).toHaveBeenCalledTimes(kept === 0 ? 1 : 0);
  },
);

test('a reload does not make the shown moves the student’s', async () => {
  let tab = await openTab('#view=stage&scenario=course/04-backoff&slide=16');
  tab.session.exercise.showSolution();
  tab.session.exercise.stepSolution();
  tab = await reload(tab);
  expect(tab.session.exercise.getAttempt().hasBegun).toBe(true);
  expect(tab.session.branches.getBegunBy()).toBe('solution');
  tab.session.exercise.startOver();
  await perform(tab, 'deliverInExercise');
  expect((await reload(tab)).session.branches.getBegunBy()).toBe('student');
});

async function openInTab() {
  localStorage.clear();
  const tab = await openTab('#view=stage');
  await tab.session.scenarios.openText(FILE);
  tab.session.exercise.startOver();
  return tab;
}

async function show(tab, view) {
  tab.session.layout.setState({ view });
  await perform(tab, 'wait');
  return tab;
}

/** Returns the addresses of all the links and embeds that the page offers for its run. */
async function listShared({ session }) {
  const link = encodePlaceLink(session);
  const embeds = (await getEmbedChoices(session)).map(({ options }) => `#${options}`);
  return [link.hash ?? '', ...embeds].filter((hash) => /run=|order=/.test(hash));
}

test.each([
  ['the editor', (tab) => tab],
  ['the editor after a reload', reload],
  ['the sandbox', (tab) => show(tab, 'sandbox')],
  ['the presentation', (tab) => show(tab, 'stage')],
  ['the presentation after a reload', async (tab) => reload(await show(tab, 'stage'))],
])(
  'a lesson that plays the solution leaves %s only on request',
  { tags: ['slow'] },
  async (_, go) => {
    let tab = await openInTab();
    await perform(tab, 'solution', 3);
    await show(tab, 'sandbox');
    await tab.session.screens.showEditor();
    await perform(tab, 'caption');
    tab = await go(tab);
    expect([await listShared(tab), hasPrivateParts(tab.session)]).toEqual([[], true]);
    await saveSlides(tab.session, null);
    expect(slideSaving.getState().result).toContain('solution');
    tab.session.sharing.includesPrivateParts.setState(true);
    expect(await listShared(tab)).toHaveLength(4);
  },
);

test('Arrange gives no link to a lesson that plays the solution', { tags: ['slow'] }, async () => {
  const tab = await openInTab();
  await perform(tab, 'solution', 3);
  await show(tab, 'sandbox');
  await tab.session.screens.showEditor();
  await perform(tab, 'caption');
  const { session } = await show(tab, 'stage');
  const playlist = getPresentedPlaylist(session);

  const page = document.createElement('div');
  const root = createRoot(page);
  onTestFinished(() => root.unmount());
  const buttons = createElement(SharePlaylistButtons, { playlist });
  flushSync(() => root.render(createElement(SessionProvider, { value: session }, buttons)));
  flushSync(() => page.querySelectorAll('button')[1].click());
  expect(page.querySelector('input').value).toBe('');
  expect(page.textContent).toMatch(/Cannot create a link: .* leave solutions out\.$/);

  updatePlaylist(session, { ...playlist, title: 'Week 5' });
  expect(await listShared(tab)).toEqual([]);
  session.sharing.includesPrivateParts.setState(true);
  expect(encodePlaceLink(session).hash).toContain('order=');
});

test('the lesson’s file keeps its solution out of playlists and links', {
  tags: ['slow'],
}, async () => {
  const author = await openInTab();
  await perform(author, 'solution', 3);
  await show(author, 'sandbox');
  await author.session.screens.showEditor();
  await perform(author, 'caption');
  const { scenario } = await recordDraftAsLesson(author.session, author.session.draft.getState());
  const text = encodeScenario(scenario);

  let tab = await openOtherTab('#view=stage&scenario=course/02-two-phases');
  const playlist = getPresentedPlaylist(tab.session);
  const slides = [...playlist.slides, ...loadDraftSlides(playlist, text)];
  updatePlaylist(tab.session, { title: 'Week 5', slides });
  tab = await reload(tab);
  expect(await listShared(tab)).toEqual([]);
  tab.session.sharing.includesPrivateParts.setState(true);
  expect(encodePlaceLink(tab.session).hash).toContain('order=');

  tab = await openOtherTab('#view=stage');
  await tab.session.scenarios.openText(text);
  expect(await listShared(tab)).toEqual([]);
  await show(tab, 'write');
  await perform(tab, 'caption');
  await show(tab, 'stage');
  expect([tab.state().scenario.title, await listShared(tab)]).toEqual([scenario.title, []]);
});

test('a lesson whose slides end before the shown solution is shared without it', async () => {
  const tab = await openInTab();
  const start = tab.state().eventIndex;
  await perform(tab, 'solution', 3);
  await show(tab, 'sandbox');
  await tab.session.screens.showEditor();
  tab.session.playback.seek(start);
  await perform(tab, 'caption');
  const { scenario } = (await openOtherTab(encodePlaceLink(tab.session).hash)).state();
  expect(scenario.challenge.goal).toBeDefined();
  expect(JSON.stringify([scenario.script, scenario.challenge.solution])).not.toContain('deliver');
});

async function openHomework() {
  const { session, state } = await openInTab();
  const start = { deviations: [], length: session.exercise.getAttempt().exercise.setup.length };
  return openOtherTab(`#view=stage&run=${encodeHomeworkLink(state().scenario, start).text}`);
}

test.each([
  [1, (tab) => tab],
  [3, (tab) => tab],
  [2, reload],
])('in a solved homework, Next returns the %i moves that Back took', async (count, between) => {
  let tab = await openHomework();
  for (const kind of ['prepare', 'promise', 'accept']) {
    const { id } = tab.state().snapshot.world.wires.find(({ message }) => message.kind === kind);
    tab.session.exercise.act({ type: 'deliver', wire: id });
  }
  for (let i = 0; i < count; i++) tab.session.lessonPlayer.back();
  expect(tab.session.exercise.getAttempt().actions).toBe(3 - count);
  tab = await between(tab);
  for (let i = 0; i < count; i++) await perform(tab, 'nextSlide');
  expect(tab.session.exercise.getAttempt()).toMatchObject({ actions: 3, hasReachedGoal: true });
  expect(tab.session.sharing.listRuns()).toMatchObject([{ isSolved: true }]);
});

test('Next does not make a move again that had not solved the exercise', async () => {
  const tab = await openHomework();
  for (const name of ['deliverInExercise', 'undoInExercise', 'nextSlide']) await perform(tab, name);
  const { getAttempt, ui } = tab.session.exercise;
  expect([getAttempt().actions, ui.getState().mode]).toEqual([0, 'leaving']);
});

test.each([
  ['homework', openHomework],
  ['the course', () => openTab('#view=stage&scenario=course/04-backoff&slide=16')],
])('revealed hints survive a reload in %s, before and after a move', async (_, open) => {
  let tab = await open();
  for (const count of [1, 2]) {
    tab.session.exercise.showHint();
    tab = await reload(tab);
    expect(tab.session.exercise.ui.getState().hintsShown).toBe(count);
    await perform(tab, 'deliverInExercise');
  }
});
