import { describe, expect, test } from 'vitest';
import { COURSE_PARTS } from '#engine/scenario/course/course';
import { isRunSlide } from '#engine/session/lesson/playlistSlides';
import { openTestPage } from '#testing/web/startup/createPageSession.testkit';
import { getSpeakerNotes } from './slideExtras.ts';

describe('a bundled playlist', () => {
  test.each(COURSE_PARTS)('presents every lesson of $title, with notes', async (part) => {
    const { session, state } = await openTestPage('view=stage');
    await session.scenarios.openPlaylist(part.playlist);
    expect(state().problem).toBeNull();
    const playlist = session.order.getState();
    const firstLesson = playlist.slides.findIndex(({ lesson }) => lesson);
    const ids = playlist.slides
      .slice(firstLesson)
      .filter(isRunSlide)
      .map(({ id }) => id);
    expect([...new Set(ids)]).toEqual(part.lessons.flatMap(({ scenarios }) => scenarios));
    expect(playlist.slides[0].kind).toBe('title');
    const withoutNotes = playlist.slides.filter((_, at) => !getSpeakerNotes(playlist, at));
    expect(withoutNotes.map(({ heading }) => heading)).toEqual(part.lessons.map(() => 'Recap'));
  });

  test.each([
    ['A replicated store', ['lab-layers'], 'The lab has two layers'],
    [
      'A stable leader',
      Array(5).fill('course/04-dueling-proposers-livelock'),
      'Three ways to handle contention',
    ],
  ])('%s begins with a picture of what its first list is about', async (title, pictures, list) => {
    const { session } = await openTestPage('view=stage');
    await session.scenarios.openPlaylist(
      COURSE_PARTS.find((part) => part.title === title).playlist,
    );
    const first = session.order.getState().slides.slice(1, pictures.length + 2);
    expect(first.map(({ figure, id, heading }) => figure ?? id ?? heading)).toEqual([
      ...pictures,
      list,
    ]);
  });

  test('that cannot be fetched is reported', async () => {
    const { session, state } = await openTestPage('scenario=opening');
    await session.scenarios.openPlaylist('missing');
    expect(state().problem?.title).toBe('This playlist cannot be opened');
    expect(state().scenarioId).toBe('opening');
  });
});
