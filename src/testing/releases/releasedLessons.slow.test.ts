// @vitest-environment happy-dom
import { describe, expect, test } from 'vitest';
import { digestSnapshot, shortenDigest } from '#engine/scenario/sharing/digests';
import { isRunSlide } from '#engine/session/lesson/playlistSlides';
import released from '../../../fixtures/releases/2e93b16/lessons.json';
import addedIn53b30a10 from '../../../fixtures/releases/53b30a10/lessons.json';
import addedInD9b1070a from '../../../fixtures/releases/d9b1070a/lessons.json';
import playlistsD9b1070a from '../../../fixtures/releases/d9b1070a/playlists.json';
import itemsD78ffbb9 from '../../../fixtures/releases/d78ffbb9/items.json';
import addedInD78ffbb9 from '../../../fixtures/releases/d78ffbb9/lessons.json';
import addedInDb9fe73e from '../../../fixtures/releases/db9fe73e/lessons.json';
import { openEmbed } from '../../web/screens/presentation/embed/openEmbed.ts';
import { openPlaylistText } from '../../web/services/course/playlists.ts';
import { openTestPage } from '../web/startup/createPageSession.testkit.ts';

const STILL = { prefersReducedMotion: () => true };

describe.each(Object.entries(released))('%s', (lesson, runs) => {
  const points = Object.entries(runs).flatMap(([id, text]) =>
    (text as string).split(' ').map((point) => [id, point]),
  );

  test('a playlist shows the same points of the same runs', async () => {
    const { session, state } = await openTestPage('view=stage', STILL);
    const playlist = { format: 'paxoscope-order/1', title: 'Lecture', beats: [{ lesson }] };
    await openPlaylistText(session, JSON.stringify(playlist));
    const shown = session.order.getState()?.slides.map((slide, i) => {
      if (!isRunSlide(slide)) return slide.kind;
      session.lessonPlayer.goToSlide(i);
      return [slide.id, `${state().eventIndex}:${shortenDigest(digestSnapshot(state().snapshot))}`];
    });
    expect(shown).toEqual(['title', ...points, 'text']);
  });

  test('an embed numbers the slides as before, whichever scenario it names', async () => {
    for (const id of Object.keys(runs)) {
      const { session } = await openTestPage(`view=stage&scenario=${id}`, STILL);
      await openEmbed(session, `2-${points.length + 2}`);
      const deck = session.order.getState();
      expect(deck?.slides.map((slide) => (isRunSlide(slide) ? slide.id : slide.kind))).toEqual([
        ...points.map(([scenario]) => scenario),
        'text',
      ]);
    }
  });
});

const describeSlides = ({ session, state }): string[] =>
  session.order.getState().slides.map((slide, i) => {
    if (!isRunSlide(slide)) return slide.kind;
    session.lessonPlayer.goToSlide(i);
    return `${slide.id} ${state().eventIndex}:${shortenDigest(digestSnapshot(state().snapshot))}`;
  });

const ADDED = { ...addedInDb9fe73e, ...addedIn53b30a10, ...addedInD78ffbb9, ...addedInD9b1070a };

describe.each(Object.entries(ADDED))('%s', (lesson, slides) => {
  test('a playlist shows the same points of the same runs', async () => {
    const page = await openTestPage('view=stage', STILL);
    const playlist = { format: 'paxoscope-order/1', title: 'Lecture', beats: [{ lesson }] };
    await openPlaylistText(page.session, JSON.stringify(playlist));
    expect(describeSlides(page)).toEqual(slides);
  });

  test.each([
    [null, slides],
    ['12', slides.slice(11, 12)],
  ])('an embed with slides=%s shows the same points', async (range, expected) => {
    const page = await openTestPage(`view=stage&scenario=${lesson}`, STILL);
    await openEmbed(page.session, range);
    expect(describeSlides(page)).toEqual(expected);
  });
});

test.each(Object.entries({ ...itemsD78ffbb9.playlists, ...playlistsD9b1070a }))(
  'the ready-made playlist %s keeps its slides',
  async (name, slides) => {
    expect(describeSlides(await openTestPage(`playlist=${name}`, STILL))).toEqual(slides);
  },
);
