import { describe, expect, test } from 'vitest';
import { COURSE_PARTS } from '#engine/scenario/course/course';
import { isRunSlide } from '#engine/session/lesson/playlistSlides';
import { openTestPage } from '#testing/web/startup/createPageSession.testkit';
import { getSpeakerNotes } from './slideExtras';

describe('a bundled playlist', () => {
  test.each(COURSE_PARTS)('presents every lesson of $title, with notes', async (part) => {
    const { session, state } = await openTestPage('view=stage');
    await session.scenarios.openPlaylist(part.playlist);
    expect(state().problem).toBeNull();
    const playlist = session.order.getState();
    const ids = playlist.slides.filter(isRunSlide).map(({ id }) => id);
    expect([...new Set(ids)]).toEqual(part.lessons.flatMap(({ scenarios }) => scenarios));
    expect(playlist.slides[0].kind).toBe('title');
    const withoutNotes = playlist.slides.filter((_, at) => !getSpeakerNotes(playlist, at));
    expect(withoutNotes.map(({ heading }) => heading)).toEqual(part.lessons.map(() => 'Recap'));
  });

  test('that cannot be fetched is reported', async () => {
    const { session, state } = await openTestPage('scenario=opening');
    await session.scenarios.openPlaylist('missing');
    expect(state().problem?.title).toBe('This playlist cannot be opened');
    expect(state().scenarioId).toBe('opening');
  });
});
