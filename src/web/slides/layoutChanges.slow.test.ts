import { expect, test } from 'vitest';
import { getQuestions, getQuestionsBetween } from '#engine/history/questions';
import { getSlides } from '#engine/history/slides';
import { COURSE_LESSONS, getTextsAfter, type NumberedLesson } from '#engine/scenario/course/course';
import { resolveSlideOptions } from '#engine/session/lesson/slideOptions';
import { getBundledScenarios } from '#testing/engine/scenario/bundledScenarios.testkit';

const MAX_CHANGES = 40;

interface LayoutChange {
  /** Such as "4.7 cluster → timeline", with the number of the slide that differs. */
  readonly description: string;
  readonly isAnswer: boolean;
}

/** The steps within a run that change the diagrams, or make room for an exercise's controls. */
function listLayoutChanges(lesson: NumberedLesson): LayoutChange[] {
  const { number, scenarios, textFirst = [] } = lesson;
  let slideNumber = 1 + textFirst.length;
  return scenarios.flatMap((id, nth) => {
    slideNumber += getTextsAfter(lesson, scenarios[nth - 1] ?? '').length;
    const scenario = getBundledScenarios('.').load(`${id}.json`);
    const slides = getSlides(scenario);
    const layouts = slides.map((_, i) => {
      const hasChallenge = scenario.challenge !== undefined && i === slides.length - 1;
      return [
        ...resolveSlideOptions(scenario, { slide: i }).diagrams,
        ...(hasChallenge ? ['exercise'] : []),
      ];
    });
    return slides.flatMap(({ step }, i) => {
      slideNumber++;
      const [before, now] = [layouts[i - 1]?.join('+'), layouts[i]?.join('+')];
      if (before === undefined || before === now) return [];
      const asked = getQuestionsBetween(getQuestions(scenario), slides[i - 1]?.step ?? -1, step);
      const description = `${number}.${slideNumber} ${before} → ${now}`;
      return [{ description, isAnswer: asked.length > 0 }];
    });
  });
}

const changes = COURSE_LESSONS.flatMap(listLayoutChanges);

test(`at most ${MAX_CHANGES} steps within a run change the diagram or its layout`, () => {
  const listed = changes.map(({ description }) => description);
  expect(listed.length, listed.join('\n')).toBeLessThanOrEqual(MAX_CHANGES);
});

test('an answer appears in the layout of its question', () => {
  expect(changes.filter(({ isAnswer }) => isAnswer)).toEqual([]);
});
