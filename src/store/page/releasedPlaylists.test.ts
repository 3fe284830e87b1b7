import { expect, test } from 'vitest';
import { digestOfMoment } from '../../scenarios/share/fingerprints';
import { pageAt } from './page.testkit';
// `entries` was recorded by running release a7f4129. Never regenerate it from later code.
import released from './releasedPlaylists.json';

test.each(released)(
  'the playlist $playlist.title shows the same snapshots as in release a7f4129',
  async ({ playlist, entries }) => {
    const { session, state } = await pageAt('view=stage', { isCalm: () => true });
    await session.scenarios.openText(JSON.stringify(playlist));
    expect(state().problem).toBeNull();
    const shown = playlist.beats.map((_, index) => {
      session.telling.goToBeat(index);
      return { event: state().depth, snapshotDigest: digestOfMoment(state().moment) };
    });
    expect(shown).toEqual(entries);
  },
);
