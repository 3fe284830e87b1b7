import { getSlides, type Slide } from '../../src/engine/history/slides.ts';
import { getTextsAfter, type NumberedLesson } from '../../src/engine/scenario/course/course.ts';
import { loadBundled } from '../../src/testing/engine/scenario/catalogue.testkit.ts';

/** A slide with the id of its scenario, or null for a title or text slide. */
export type DeckSlide = (Slide & { readonly id: string }) | null;

export const listSlides = (id: string): DeckSlide[] =>
  getSlides(loadBundled(id)).map((slide) => ({ ...slide, id }));

/** A lesson's slides before its recap. */
export const listDeck = (lesson: NumberedLesson): DeckSlide[] => [
  null,
  ...(lesson.textFirst ?? []).map(() => null),
  ...lesson.scenarios.flatMap((id) => [
    ...listSlides(id),
    ...getTextsAfter(lesson, id).map(() => null),
  ]),
];
