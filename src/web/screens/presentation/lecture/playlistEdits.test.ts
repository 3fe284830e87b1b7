import { expect, test } from 'vitest';
import { COURSE_LESSONS, formatLessonTitle } from '#engine/scenario/course/course';
import { getLessonRecapSlide, getLessonTitleSlide } from '#engine/session/lesson/playlistSlides';
import { getSlidesBeforeEdit, groupByLesson, moveSlides, recordEdit } from './playlistEdits';

const text = { kind: 'text', heading: '', text: 'Own' } as const;

test.each([
  [[1, 3], 0, 'bdace', [0, 1]],
  [[0, 1], 5, 'cdeab', [3, 4]],
  [[0, 4], 2, 'baecd', [1, 2]],
  [[1, 2], 2, 'abcde', [1, 2]],
])('slides %j move before index %i', (indexes, before, order, moved) => {
  expect(moveSlides([...'abcde'], indexes, before)).toEqual({ slides: [...order], indexes: moved });
});

test('a lesson includes the texts within it, but not those around it', () => {
  const [one, two] = COURSE_LESSONS;
  const slides = [
    text,
    getLessonTitleSlide(one),
    text,
    getLessonRecapSlide(one),
    text,
    getLessonTitleSlide(two),
  ];
  expect([...groupByLesson(slides)]).toEqual([
    [formatLessonTitle(one), [1, 2, 3]],
    [formatLessonTitle(two), [5]],
  ]);
});

test('typing in one field is undone in one step', () => {
  const [start, a, ab, other] = [[text], [text], [text], [text]];
  recordEdit(start, a, 'notes 0');
  recordEdit(a, ab, 'notes 0');
  recordEdit(ab, other, 'notes 1');
  expect(getSlidesBeforeEdit(other)).toBe(ab);
  expect(getSlidesBeforeEdit(ab)).toBe(start);
});
