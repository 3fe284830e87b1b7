// @vitest-environment happy-dom
import { beforeEach, expect, onTestFinished, test } from 'vitest';
import { isMissed } from '#engine/history/questions';
import { COURSE_LESSONS } from '#engine/scenario/course/course';
import { TOUR_VERSIONS } from '#engine/scenario/course/tour';
import { openTestPage } from '#testing/web/startup/createPageSession.testkit';
import { findPlaceToContinue } from './coursePlace.ts';
import { findEntry, parseProgress, resetProgress } from './courseProgress.ts';
import { listTickedSections } from './sectionTicks.ts';

/** Its sections begin on slides 2, 6, 14, 18 (the exercise) and 19 (the recap). */
const HOLES = 'course/06-holes';

async function open(id: string, slide = 1) {
  const hash = `view=stage&scenario=${id}&slide=${slide}`;
  const { session } = await openTestPage(hash, { prefersReducedMotion: () => true });
  onTestFinished(session.sharing.saveNow);
  const { lessonPlayer: player, order } = session;
  const sections = (saved = parseProgress()) => listTickedSections(order.getState(), saved);
  return {
    session,
    player,
    sections,
    ticks: (saved?: string[]) => sections(saved).flatMap((one) => (one.isTicked ? one.slide : [])),
    isFinished: () => parseProgress().includes(`finished:${id}`),
    jumpTo: (to: number) => player.goToSlide(to - 1),
    readTo(to = order.getState().slides.length) {
      while (order.getState().at + 1 < to) player.next();
    },
  };
}

const getPlace = () => {
  const { lesson, slide } = findPlaceToContinue();
  return `${lesson.number}.${slide + 1}`;
};

beforeEach(resetProgress);

test('Next from its last slide ticks a section for good, and a jump changes nothing', async () => {
  const { player, ticks, isFinished, jumpTo, readTo } = await open(HOLES);
  readTo(5);
  expect(ticks()).toEqual([]);
  readTo(6);
  for (const slide of [19, 13, 14, 2]) {
    jumpTo(slide);
    player.back();
    expect([ticks(), getPlace(), isFinished()]).toEqual([[2], '6.6', false]);
  }

  jumpTo(16);
  readTo(17);
  expect([ticks(), getPlace()]).toEqual([[2], '6.17']);
  readTo(19);
  expect([ticks(), getPlace(), isFinished()]).toEqual([[2, 14], '6.6', false]);

  jumpTo(13);
  readTo(14);
  expect([ticks(), isFinished()]).toEqual([[2, 6, 14], true]);
  readTo(19);
  expect([ticks(), getPlace()]).toEqual([[2, 6, 14, 19], '7.1']);
});

test('a place of an earlier release ticks the sections before it, and they stay', async () => {
  const { ticks, jumpTo, readTo } = await open(HOLES);
  expect(ticks([`at:${HOLES}:4`])).toEqual([]);
  expect(ticks([`at:${HOLES}:5`])).toEqual([2]);
  expect(ticks([`at:${HOLES}:-x`])).toEqual([]);
  expect(ticks([`finished:${HOLES}`, `at:${HOLES}:1`])).toEqual([2, 6, 14, 19]);
  expect(ticks([`solved:${HOLES}-exercise`])).toEqual([18]);

  localStorage.setItem('paxoscope.progress', `started:${HOLES} at:${HOLES}:14`);
  jumpTo(2);
  readTo(3);
  expect([ticks(), getPlace()]).toEqual([[2, 6], '6.3']);
});

test('a question is missed if its first answer is wrong, or if it is skipped', async () => {
  const { session, player, readTo } = await open(HOLES);
  const asked = [];
  for (const [slide, options] of [
    [3, [0, 1]],
    [9, [2, 0]],
    [15, []],
  ] as const) {
    readTo(slide);
    player.next();
    asked.push(session.store.getState().lesson.question);
    for (const option of options) player.selectAnswer(option);
  }
  const listMissed = () => asked.map((one) => isMissed(one, player.answers.getState()));
  expect(listMissed()).toEqual([true, false, false]);
  readTo(19);
  expect(listMissed()).toEqual([true, false, true]);

  player.goToQuestion(2, asked[0]);
  expect([session.order.getState().at, session.store.getState().lesson.question]).toEqual([
    2,
    asked[0],
  ]);
});

const VERSIONS = [...TOUR_VERSIONS, ...COURSE_LESSONS.flatMap(({ versions }) => versions)];

test.each(VERSIONS.map(({ id }) => id))(
  'Next alone finishes %s, and its solutions tick the rest',
  { tags: ['slow'] },
  async (id) => {
    const { session, sections, isFinished, readTo } = await open(id);
    readTo();
    expect([isFinished(), findEntry(parseProgress(), 'at', id)]).toEqual([true, 'end']);
    for (const { title, kind, isTicked } of sections()) {
      expect(isTicked, title).toBe(kind !== 'exercise');
      if (title.startsWith('Exercise')) expect(kind, title).toBe('exercise');
    }
    const solved = session.order
      .getState()
      .slides.flatMap((slide) => (slide.scenario?.challenge?.solution ? `solved:${slide.id}` : []));
    expect(sections([...parseProgress(), ...solved]).filter((one) => !one.isTicked)).toEqual([]);
  },
);
