// @vitest-environment happy-dom
import { beforeEach, expect, test } from 'vitest';
import { COURSE_LESSONS } from '#engine/scenario/course/course';
import { getFigureStep } from '#engine/session/lesson/playlistPlayer';
import { fakeHistory } from '#testing/web/services/browser.testkit';
import { openTestPage } from '#testing/web/startup/createPageSession.testkit';
import { parseUrlOptions } from '../url/urlHash.ts';
import { getLessonProgress, readProgressText, resetProgress } from './courseProgress.ts';
import { openPlaylistText, serializePlaylist } from './playlists.ts';

const [LESSON] = COURSE_LESSONS;
const [FIRST, SECOND] = LESSON.scenarios;

async function open(hash: string, options = {}) {
  const history = fakeHistory(hash);
  const link = parseUrlOptions(hash);
  const page = await openTestPage('', {
    link,
    history,
    prefersReducedMotion: () => true,
    ...options,
  });
  const deck = () => page.session.order.getState();
  return { ...page, history, deck, slide: () => deck()?.slides[deck().at] };
}

async function savedSession({ sharing }) {
  const { text } = sharing.share();
  return { load: () => text, save: () => {}, onIdle: () => {} };
}

function readToEnd({ lessonPlayer }) {
  while (!lessonPlayer.isOver()) lessonPlayer.next();
}

beforeEach(resetProgress);

test('#view=stage starts at the title of lesson 1', async () => {
  const { session, slide, deck } = await open('#view=stage');
  expect(slide()).toMatchObject({ kind: 'title', heading: LESSON.title });
  session.lessonPlayer.goToSlide(Number.POSITIVE_INFINITY);
  expect([slide().heading, deck().lesson]).toEqual(['Recap', FIRST]);
});

test('a later scenario opens within its lesson, and the URL follows the slides', async () => {
  const { session, slide, history } = await open(`#view=stage&scenario=${SECOND}`);
  expect(slide()).toMatchObject({ id: SECOND, index: 0 });
  session.lessonPlayer.back();
  expect([slide().id, history.hash()]).toEqual([FIRST, `#view=stage&scenario=${FIRST}`]);
});

test('a scenario with another seed plays alone', async () => {
  expect((await open(`#view=stage&scenario=${SECOND}&seed=987`)).deck()).toBeNull();
});

test('the deck survives a what-if and the sandbox', async () => {
  const { session, slide } = await open(`#view=stage&scenario=${SECOND}`);
  session.lessonPlayer.perform({ type: 'crash', node: 2 }, 'Killed S2.');
  session.lessonPlayer.returnToLesson();
  expect(slide()).toMatchObject({ id: SECOND, index: 0 });
  session.layout.setState({ view: 'bench' });
  session.lesson.goToSlide(2);
  session.layout.setState({ view: 'stage' });
  expect(slide()).toMatchObject({ id: SECOND, index: 2 });
});

test('a reload restores every slide', { tags: ['slow'] }, async () => {
  let saved = null;
  const playlistStorage = {
    load: () => saved,
    save(playlist) {
      saved = playlist;
    },
  };
  const { session, deck } = await open('#view=stage', { playlistStorage });
  for (const at of deck().slides.keys()) {
    session.lessonPlayer.goToSlide(at);
    const again = await open('', { playlistStorage, tabState: await savedSession(session) });
    expect(again.deck()).toMatchObject({ at, lesson: FIRST });
  }
});

test('a new tab resumes the lesson in the presentation', async () => {
  const { session } = await open(`#view=stage&scenario=${SECOND}`);
  session.lesson.goToSlide(2);
  const again = await open('', { tabState: await savedSession(session) });
  expect(again.slide()).toMatchObject({ id: SECOND, index: 2 });
  expect([again.session.layout.getState().view, again.state().toast]).toEqual(['stage', null]);
});

test('a new tab shows the presentation even while the run is still being replayed', async () => {
  const { session } = await open(`#view=stage&scenario=${SECOND}`);
  session.lesson.goToSlide(2);
  const progress = readProgressText();
  let time = 0;
  const slowFrames = { request() {}, now: () => 100 * time++ };
  const again = await open('', { tabState: await savedSession(session), frames: slowFrames });
  expect(again.state().work).not.toBeNull();
  expect(again.session.layout.getState().view).toBe('stage');
  expect(readProgressText()).toBe(progress);
});

test('a reload stays in a lesson that an update has renamed', async () => {
  const { session, deck } = await open(`#view=stage&scenario=${SECOND}`);
  const { file, at, lesson } = deck();
  const saved = { file: JSON.stringify({ ...JSON.parse(file), title: 'An earlier title' }), at };
  const playlistStorage = { load: () => saved, save() {} };
  const again = await open('', { playlistStorage, tabState: await savedSession(session) });
  expect(again.deck()).toMatchObject({ at, lesson });
});

test('a shared link opens at its slide and not at the title', async () => {
  const { session } = await open('#view=stage');
  session.lessonPlayer.goToSlide(1 + LESSON.textFirst.length);
  const { slide } = await open(`#view=stage&run=${session.sharing.share().text}`);
  expect(slide()).toMatchObject({ id: FIRST, index: 0 });
});

test('a playlist can hold a whole lesson, and is saved with its title and recap', async () => {
  const { session, deck } = await open('#view=stage');
  const { slides, file } = deck();
  for (const text of [file, serializePlaylist(deck())]) {
    await openPlaylistText(session, text);
    expect([deck().slides, deck().lesson]).toEqual([slides, undefined]);
  }
});

test('progress is recorded, and can be reset', async () => {
  const { session } = await open('#view=stage');
  const none = { started: false, finished: false, solved: false };
  expect(getLessonProgress(LESSON)).toEqual(none);
  session.lessonPlayer.next();
  expect(getLessonProgress(LESSON)).toEqual({ ...none, started: true });
  readToEnd(session);
  expect(getLessonProgress(LESSON)).toEqual({ ...none, started: true, finished: true });
  resetProgress();
  expect(getLessonProgress(LESSON)).toEqual(none);
});

test('a retired scenario opens its old deck, and finishing that counts for the lesson', async () => {
  const { session, deck } = await open('#view=stage&scenario=course/01-why-consensus');
  expect(deck().slides).toHaveLength(20);
  readToEnd(session);
  expect(getLessonProgress(LESSON).finished).toBe(true);
});

test('Next steps through a figure before it leaves the slide, and Back retraces the steps', async () => {
  const { session, deck } = await open('#view=stage&scenario=course/03-table-of-votes');
  const first = deck().slides.findIndex(({ steps }) => steps);
  session.lessonPlayer.goToSlide(first);
  const press = (key: 'next' | 'back'): string => {
    session.lessonPlayer[key]();
    return `${deck().at - first}.${getFigureStep(deck())}`;
  };
  expect([1, 2, 3, 4].map(() => press('next'))).toEqual(['0.1', '0.2', '0.3', '1.0']);
  expect([1, 2, 3, 4, 5].map(() => press('back'))).toEqual(['0.3', '0.2', '0.1', '0.0', '-1.0']);
});

test('a figure and its steps survive in a playlist that is saved slide by slide', async () => {
  const { session, deck } = await open('#view=stage&scenario=course/03-table-of-votes');
  const listFigures = () => deck().slides.filter(({ figure }) => figure);
  const figures = listFigures();
  await openPlaylistText(session, serializePlaylist(deck()));
  expect([listFigures(), figures.length]).toEqual([figures, 5]);
});

const toPlaylist = (entry: object): string =>
  JSON.stringify({ format: 'paxoscope-order/1', title: 'Lecture', beats: [entry] });

test('a playlist names a figure, under any caption', async () => {
  const { session, slide } = await open('#view=stage');
  const entry = { figure: 'proof-chosen', text: 'Kann **Bob** noch gewinnen?' };
  await openPlaylistText(session, toPlaylist(entry));
  expect(slide()).toMatchObject({ ...entry, steps: 3, values: expect.arrayContaining(['Bob']) });
});

test.each([
  [{ figure: 'proof', text: 'Why?' }, /^\/beats\/0\/figure: expected a figure.*proof-chosen/],
  [{ figure: 'veto' }, /^\/beats\/0.*text/],
])('the playlist entry %j is refused', async (entry, reason) => {
  const { session, state, deck } = await open('#view=stage');
  await openPlaylistText(session, toPlaylist(entry));
  expect(state().problem.reason).toMatch(reason);
  expect(deck().lesson).toBe(FIRST);
});
