// @vitest-environment happy-dom
import { beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { COURSE_LESSONS, findLesson } from '#engine/scenario/course/course';
import { fakeHistory } from '#testing/web/services/browser.testkit';
import { openTestPage } from '#testing/web/startup/createPageSession.testkit';
import { estimateLessonMinutes, estimatePlaylistMinutes, formatHours } from './courseLength.ts';
import { findPlaceToContinue } from './coursePlace.ts';
import { resetProgress } from './courseProgress.ts';
import { getCourseSections } from './courseSections.ts';
import { findWayToLink } from './wayBack.ts';

const END = Number.POSITIVE_INFINITY;
const lesson = (number: number) => COURSE_LESSONS[number - 1];
const id = (number: number): string => lesson(number).versions.at(-1).id;

function getPlace(progress?: string[]) {
  const place = findPlaceToContinue(progress);
  return place && [place.lesson?.number ?? 'tour', place.slide];
}

async function openHome() {
  const { session } = await openTestPage('view=home', { prefersReducedMotion: () => true });
  // happy-dom aborts a save that is still being encoded when its window closes, which fails the run.
  onTestFinished(session.sharing.saveNow);
  return session;
}

beforeEach(resetProgress);

describe('Continue', () => {
  test('opens the slide where the reader stopped, in a new page', async () => {
    const first = await openHome();
    expect(getPlace()).toBeNull();
    await first.scenarios.openInView(lesson(2).id, 'stage');
    for (const slide of [9, 7]) first.lessonPlayer.goToSlide(slide);
    first.lessonPlayer.next();
    const { scenarioId, eventIndex } = first.store.getState();
    const second = await openHome();
    await second.scenarios.openLesson(findPlaceToContinue());
    expect(second.order.getState()).toMatchObject({ lesson: id(2), at: 8 });
    expect(second.store.getState()).toMatchObject({ scenarioId, eventIndex });
    expect(second.layout.getState().view).toBe('stage');
  });

  test('is not moved by a title, a jump or the sandbox', async () => {
    const { scenarios, screens, lessonPlayer } = await openHome();
    await scenarios.openLesson({ lesson: lesson(2), slide: 7 });
    lessonPlayer.next();
    lessonPlayer.goToSlide(END);
    await screens.showSandbox();
    await scenarios.openById(lesson(6).scenarios[1]);
    await scenarios.openInView(lesson(5).id, 'stage');
    lessonPlayer.goToSlide(END);
    await screens.showHome('course');
    expect(getPlace()).toEqual([2, 8]);
  });

  const FINISHED = COURSE_LESSONS.map(({ number }) => `finished:${id(number)}`);

  test.each([
    ['a started lesson of an earlier release', ['started:course/01-why-consensus'], [1, 0]],
    ['a finished one', ['started:course/01-one-seat', 'finished:course/01-one-seat'], [2, 0]],
    ['a solved exercise', [FINISHED[0], 'solved:course/06-holes-exercise'], [6, 0]],
    ['a slide of a retired version', ['at:course/01-why-consensus:9'], [1, 9]],
    ['a second reading', [FINISHED[1], `at:${id(2)}:4`], [3, 0]],
    ['the exercise of a finished lesson', [FINISHED[9], `at:${id(10)}:16`], [10, 16]],
    [
      'a second look at the tour',
      [`at:${id(2)}:4`, 'finished:why-paxos', 'at:why-paxos:1'],
      [2, 4],
    ],
    ['a damaged slide', [`at:${id(2)}:-x`], [2, 0]],
    ['a lesson that was skipped', FINISHED.toSpliced(7, 1), [8, 0]],
    ['a slide of the tour', [`at:${id(2)}:4`, 'at:why-paxos:8'], ['tour', 8]],
    ['the whole tour', [`at:${id(2)}:4`, 'finished:why-paxos', 'at:why-paxos:end'], [2, 4]],
    ['a recap before a started lesson', [`at:${id(2)}:4`, FINISHED[0], `at:${id(1)}:end`], [2, 4]],
    ['the whole course', FINISHED, null],
    ['nonsense', ['{}', 'at:gone:3'], null],
  ])('after %s', (_, progress, place) => expect(getPlace(progress)).toEqual(place));
});

describe('the way back', () => {
  test.each(['stage', 'sandbox'] as const)('from the view %s leads to the recap', async (view) => {
    const { scenarios, screens, order, layout } = await openHome();
    await scenarios.openLesson({ lesson: lesson(4), slide: END });
    const recap = order.getState();
    await scenarios.openInView(lesson(4).related[0], view);
    const way = findWayToLink(screens.wayBack.getState().deck, lesson(4).related[0]);
    expect(way.label).toBe('Back to lesson 4');
    await screens.goTo(way.place);
    expect([order.getState(), layout.getState().view]).toEqual([recap, 'stage']);
  });

  test('follows a link in a playlist’s text, and nothing that the slide does not link', async () => {
    const history = fakeHistory('#view=home');
    const { scenarios, screens, order } = (await openTestPage('view=home', { history })).session;
    const beats = [{ text: 'See [this](#scenario=bugs/gives-up).' }];
    const file = JSON.stringify({ format: 'paxoscope-order/1', title: 'Mine', beats });
    await scenarios.openText(file);
    history.enter('#view=stage&scenario=bugs/gives-up');
    await expect.poll(order.getState).toBeNull();
    const way = findWayToLink(screens.wayBack.getState().deck, 'bugs/gives-up');
    expect(way.label).toBe('Back to the playlist');
    await screens.goTo(way.place);
    expect(order.getState().title).toBe('Mine');
    await scenarios.openById('introduction');
    expect(findWayToLink(screens.wayBack.getState().deck, 'introduction')).toBeNull();
  });
});

test('the minutes of a lesson follow the slides of its deck', { tags: ['slow'] }, async () => {
  const { scenarios, order } = await openHome();
  for (const { id, beats } of getCourseSections(scenarios.catalogue).flatMap((s) => s.entries)) {
    await scenarios.openInView(id, 'stage');
    expect(order.getState().slides, id).toHaveLength(beats);
    expect(estimateLessonMinutes(findLesson(id), scenarios.catalogue), id).toBe(
      estimatePlaylistMinutes(order.getState().slides),
    );
  }
  // 29 slides, 12 steps of figures, 3 questions and 2 exercises.
  expect(estimateLessonMinutes(COURSE_LESSONS[2], scenarios.catalogue)).toBe(17 + 3 + 6);
  expect([65, 112, 155].map(formatHours)).toEqual(['1 hour', '2 hours', '2½ hours']);
});
