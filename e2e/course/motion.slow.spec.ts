import { cross } from 'd3-array';
import { COURSE_LESSONS } from '../../src/engine/scenario/course/course.ts';
import { listDeck } from '../support/courseDeck.ts';
import { createHighlightCheck } from '../support/highlightCheck.ts';
import { chooseLargeSlides } from '../support/largeSlides.ts';
import {
  type Frame,
  installFrameClock,
  pressNext,
  type Step,
  showAllMessages,
} from '../support/slideFrames.ts';
import { expect, test } from '../support/test.ts';

// The whole course with motion on, frame by frame. Except on a phone, its highlights are checked too.

test.use({ contextOptions: { reducedMotion: 'no-preference' }, trace: 'off' });

/**
 * The smallest allowed text, in px. On a phone the caption shrinks before a question's diagram does,
 * but a large cluster may have to shrink on other slides.
 */
const SCREENS = [
  { name: 'a projector', width: 1280, height: 720, diagram: 18, caption: 30, isPhone: false },
  { name: 'a phone', width: 390, height: 844, diagram: 14, caption: 16, isPhone: true },
];
const READING_SCREEN = {
  name: 'a reader’s laptop',
  width: 1280,
  height: 720,
  diagram: 14,
  caption: 18,
  isPhone: false,
};

/** Between them, they have the cluster, the votes, named rounds, the log and a leader. */
const READING_LESSONS = [3, 6, 10];
const READING_LESSON_IN_CI = 10;

const CASES = [
  ...cross(SCREENS, COURSE_LESSONS),
  ...cross(
    [READING_SCREEN],
    COURSE_LESSONS.filter(({ number }) => READING_LESSONS.includes(number)),
  ),
];

const hasMoved = (a: Frame, b: Frame): boolean =>
  a.layout !== b.layout ||
  a.names.length !== b.names.length ||
  a.names.some(({ x, y }, i) => Math.hypot(x - (b.names[i]?.x ?? 0), y - (b.names[i]?.y ?? 0)) > 1);

function findProblems(
  { before, frames, after, logScrolls, cutsLogValue, hidesSlot, text }: Step,
  allMessages: readonly string[],
  isSameRun: boolean,
  screen: (typeof SCREENS)[number],
): string[] {
  const omitted = allMessages.filter((id) => !after.messages.some((drawn) => drawn.id === id));
  const isHidden = ({ id, isHeartbeat }: Frame['messages'][number]): boolean =>
    omitted.includes(id) ||
    (isHeartbeat && ![before, after].some(({ messages }) => messages.some((one) => one.id === id)));
  const keepsLayout = isSameRun && (before.layout === after.layout || after.asks);
  const problems = {
    'the caption changes late': frames.some(({ caption }) => caption !== after.caption),
    'a hidden message is drawn': frames.some(
      ({ messages, arrows }) =>
        messages.some(isHidden) || arrows.some((id) => !after.arrows.includes(id)),
    ),
    'a server moves during the transition': frames.some((frame) => hasMoved(frame, after)),
    'a server moves although the layout stays': keepsLayout && hasMoved(before, after),
    'the log scrolls': logScrolls && !screen.isPhone,
    'the log cuts a value': cutsLogValue && !screen.isPhone,
    'the log hides a slot': hidesSlot && !screen.isPhone,
    'it takes over two seconds': after.isMoving,
    [`the diagram has ${text.smallest}`]:
      (after.asks || !screen.isPhone) && text.diagram < screen.diagram,
    [`the caption has ${text.caption} px`]: text.caption < screen.caption,
    [`${text.clipped} does not fit`]: text.clipped !== null,
  };
  return Object.keys(problems).filter((problem) => problems[problem]);
}

for (const [screen, lesson] of CASES)
  test(`lesson ${lesson.number} holds still on ${screen.name}, and moves only what is new`, {
    tag: screen === READING_SCREEN && lesson.number === READING_LESSON_IN_CI ? '@ci' : [],
  }, async ({ page }) => {
    await page.setViewportSize({ width: screen.width, height: screen.height });
    const isReading = screen === READING_SCREEN;
    if (!isReading) await chooseLargeSlides(page);
    await page.addInitScript(installFrameClock);
    await page.goto(`./#view=stage&scenario=${lesson.id}`);
    await expect(page.getByRole('list', { name: /^Slide 1 of/ })).toBeVisible();
    await expect(page.locator('.presentation[data-layout="reading"]')).toHaveCount(
      isReading ? 1 : 0,
    );
    // By slide number, which starts at 1.
    const slides = [null, ...listDeck(lesson)];
    const runs = slides.map((one) => one?.id ?? null);
    const checkHighlights = createHighlightCheck(page);
    const unchecked = new Set(screen.isPhone ? [] : slides.filter((one) => one !== null));
    const problems: string[] = [];
    let [slide, animated] = [1, 0];
    while (slide < runs.length) {
      const step = await page.evaluate(pressNext);
      const { before, after, frames } = step;
      const shown = slides[after.slide];
      if (!after.asks && unchecked.delete(shown)) await checkHighlights(shown);
      const allMessages = await page.evaluate(showAllMessages);
      const isSameRun = runs[before.slide] === runs[after.slide];
      const found = findProblems(step, allMessages, isSameRun, screen);
      problems.push(
        ...found.map((one) => `${lesson.number}.${after.slide}${after.asks ? 'q' : ''}: ${one}`),
      );
      if (frames.length > 0) animated++;
      slide = after.slide;
    }
    expect(problems).toEqual([]);
    expect([...unchecked]).toEqual([]);
    expect(animated).toBeGreaterThan(0);
  });
