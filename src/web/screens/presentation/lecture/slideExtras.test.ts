import { expect, test } from 'vitest';
import type { LoadedPlaylist } from '#engine/session/lesson/playlistPlayer';
import { DEFAULT_PREFERENCES } from '#engine/session/state/preferences';
import { scenario } from '#testing/engine/scenario/cluster.testkit';
import { createThumbnailSession } from '../deck/thumbnailSessions.ts';
import { getQuestionsAfterSlide, getSpeakerNotes } from './slideExtras.ts';

const ask = (question: string) => ({
  ask: { question, options: ['a', 'b'], answer: 0, because: 'So.' },
});
const LESSON = scenario([
  { say: { text: 'A', notes: 'Slowly.' } },
  ask('after A'),
  { start: { peer: 'S1', seq: 0, value: 'x' } },
  { say: 'B' },
  { run: 1000 },
  { say: 'C' },
  ask('after C'),
]);

const playlistOf = (...slides: number[]): LoadedPlaylist => ({
  title: 'L',
  slides: slides.map((slide) => ({ scenario: LESSON, id: null, index: slide })),
});
const asked = (playlist: LoadedPlaylist) =>
  playlist.slides.map((_, at) =>
    getQuestionsAfterSlide(playlist, at).map(({ question }) => question),
  );

test('a question is asked if its lesson continues, and after the last slide', () => {
  expect(asked(playlistOf(0, 1, 2))).toEqual([['after A'], [], ['after C']]);
  expect(asked(playlistOf(0, 2, 1))).toEqual([[], ['after C'], []]);
});

test('a playlist’s notes replace the lesson’s, even if they are empty', () => {
  const { title, slides } = playlistOf(0, 1);
  expect([getSpeakerNotes({ title, slides }, 0), getSpeakerNotes({ title, slides }, 1)]).toEqual([
    'Slowly.',
    '',
  ]);
  const own = slides.map((one) => ({ ...one, notes: '' }));
  expect(getSpeakerNotes({ title, slides: own }, 0)).toBe('');
});

test('a thumbnail shows its slide’s snapshot, whatever was drawn before', () => {
  const at = (slide: number) =>
    createThumbnailSession(LESSON, slide, DEFAULT_PREFERENCES).store.getState();
  const [last, first] = [at(2), at(0)];
  expect([last.lesson.text, first.lesson.text, at(1).lesson.text]).toEqual(['C', 'A', 'B']);
  expect(first.snapshot.world.now).toBeLessThan(last.snapshot.world.now);
});
