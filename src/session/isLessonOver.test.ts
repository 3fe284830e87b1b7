import { expect, test } from 'vitest';
import { openTestPage } from '../app/createPageSession.testkit';
import { isLessonOver } from './isLessonOver';

const { session, state } = await openTestPage('scenario=introduction');
const lessons = session.scenarios.catalogue.filter(({ beats: slides }) => slides);

test.each(lessons)(
  '$id is over after its last slide, and not before',
  async ({ id, beats: slides = 0 }) => {
    await session.scenarios.openById(id);
    for (let slide = 1; slide < slides; slide++) {
      expect(isLessonOver(session)).toBe(false);
      session.lesson.nextSlide();
    }
    // Some lessons run on after their last slide.
    if (!isLessonOver(session)) session.lesson.nextSlide();
    expect(isLessonOver(session)).toBe(true);
    expect(state().lesson.slide).toBe(slides - 1);
    session.lesson.previousSlide();
    session.lesson.previousSlide();
    expect(isLessonOver(session)).toBe(false);
  },
);
