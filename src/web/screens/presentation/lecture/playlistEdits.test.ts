import { expect, test } from 'vitest';
import { COURSE_LESSONS, formatLessonTitle } from '#engine/scenario/course/course';
import { getLessonRecapSlide, getLessonTitleSlide } from '#engine/session/lesson/playlistSlides';
import {
  getPlaylistBeforeEdit,
  getPlaylistBeforeUndo,
  groupByLesson,
  moveSlides,
  recordEdit,
  recordPlaylistUndo,
} from './playlistEdits.ts';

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

test('typing in one field is undone in one step, and the title is such a field', () => {
  const start = { title: 'Old', slides: [text] };
  const noted = recordEdit(start, { slides: [{ ...text, notes: 'a' }] }, 'notes 0');
  const typedOn = recordEdit(noted, { slides: [{ ...text, notes: 'ab' }] }, 'notes 0');
  const renamed = recordEdit(
    recordEdit(typedOn, { title: 'N' }, 'title'),
    { title: 'New' },
    'title',
  );
  expect(renamed).toEqual({ title: 'New', slides: typedOn.slides });
  expect(getPlaylistBeforeEdit(renamed)).toBe(typedOn);
  expect(getPlaylistBeforeEdit(typedOn)).toBe(start);

  recordPlaylistUndo(renamed, typedOn);
  expect(getPlaylistBeforeUndo(typedOn)).toBe(renamed);
  const afterUndo = recordEdit(typedOn, { slides: [{ ...text, notes: 'abc' }] }, 'notes 0');
  expect(getPlaylistBeforeEdit(afterUndo)).toBe(typedOn);
  expect(getPlaylistBeforeUndo(afterUndo)).toBeUndefined();
});
