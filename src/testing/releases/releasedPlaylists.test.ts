import { expect, test } from 'vitest';
import { digestSnapshot } from '#engine/scenario/sharing/digests';
import released from '../../../fixtures/releases/a7f4129/playlists.json';
import { openTestPage } from '../web/startup/createPageSession.testkit.ts';

test.each(released)(
  'the playlist $playlist.title shows the same snapshots as in release a7f4129',
  async ({ playlist, entries }) => {
    const { session, state } = await openTestPage('view=stage', {
      prefersReducedMotion: () => true,
    });
    await session.scenarios.openText(JSON.stringify(playlist));
    expect(state().problem).toBeNull();
    const shown = playlist.beats.map((_, index) => {
      session.lessonPlayer.goToSlide(index);
      return { event: state().eventIndex, snapshotDigest: digestSnapshot(state().snapshot) };
    });
    expect(shown).toEqual(entries);
  },
);
