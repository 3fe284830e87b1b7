import { range } from 'd3-array';
import { expect, test } from 'vitest';
import { getSlides } from '#engine/history/slides';
import { keyedHash } from '#lib/random';
import { testSeeds } from '#testing/engine/scenario/seeds.testkit';
import { openTestPage } from '#testing/web/startup/createPageSession.testkit';
import { getEmbedChoices } from '../../dialogs/share/embedSnippet.ts';
import { updatePlaylist } from '../course/playlistEditing.ts';
import { getCurrentPlaylist } from '../course/playlists.ts';
import { encodePlaceLink } from './placeLink.ts';

/** Its captions compress worse than prose does. Each word has about seven characters. */
const createLesson = (title: string, slides: number, words = 20) => ({
  format: 'paxoscope/1',
  title,
  cluster: { protocol: 'basic', edition: 3, peers: 3 },
  playback: { speed: 0.1, step: 'beats' },
  script: range(slides).map((slide) => {
    const text = range(words).map((word) => keyedHash(title, slide, word).toString(36));
    return { say: { text: text.join(' '), show: ['cluster'] } };
  }),
});

async function openFile(file: object) {
  const { session, state } = await openTestPage('view=stage');
  await session.scenarios.openText(JSON.stringify(file));
  expect(state().problem).toBeNull();
  return session;
}

/** As releases up to 1.4.0 wrote it, with the whole lesson in each entry. */
const openPlaylist = (beats: object[]) =>
  openFile({ format: 'paxoscope-order/1', title: 'Mine', beats });

async function listCaptions(session): Promise<string[]> {
  const { slides } = await getCurrentPlaylist(session);
  return slides.map(({ scenario, index }) => getSlides(scenario)[index].text);
}

/** Checks that the link and the embed open every slide. Returns the link's length. */
async function expectSharedWhole(session): Promise<number> {
  const { hash } = encodePlaceLink(session);
  const [embed] = await getEmbedChoices(session);
  for (const address of [hash.slice(1), embed.options]) {
    const reader = await openTestPage(address);
    expect(reader.state().problem).toBeNull();
    expect(await listCaptions(reader.session)).toEqual(await listCaptions(session));
  }
  return hash.length;
}

testSeeds('any arrangement is shared whole, and holds each lesson once', 20, async (seed) => {
  const lessons = ['First', 'Second', 'Third'].map((title) => createLesson(title, 8));
  const beats = range(1 + (keyedHash(seed) % 60)).map((at) => ({
    scenario: [...lessons, 'introduction'][keyedHash(seed, at) % 4],
    beat: 1 + (keyedHash(seed, at, 'slide') % 8),
  }));
  const session = await openPlaylist(beats);
  expect(await listCaptions(session)).toHaveLength(beats.length);
  await expectSharedWhole(session);
  const { file } = session.order.getState();
  for (const lesson of lessons) {
    const isUsed = beats.some(({ scenario }) => scenario === lesson);
    expect(file.split(`"${lesson.title}"`).length - 1).toBe(Number(isUsed));
  }
});

test('a link grows in proportion, up to 500 slides', { tags: ['slow'] }, async () => {
  const lengths = [];
  for (const count of [50, 500]) {
    const session = await openFile(createLesson('Week 5', count));
    await expectSharedWhole(session);
    const { slides } = await getCurrentPlaylist(session);
    updatePlaylist(session, { title: 'Backwards', slides: slides.toReversed() });
    lengths.push(await expectSharedWhole(session));
    // A what-if adds the run to the link.
    session.lessonPlayer.perform({ type: 'crash', node: 2 }, '');
    expect(await expectSharedWhole(session)).toBeGreaterThan(lengths.at(-1));
  }
  expect(lengths[1] / lengths[0]).toBeLessThan(10.5);
});

test('what is too large is refused with the reason, and never cut to a slide', async () => {
  const texts = createLesson('Long', 30, 1000).script.map(({ say }) => say.text);
  const session = await openPlaylist(texts.map((text) => ({ text })));
  const reason = expect.stringContaining('too large for a link');
  expect(encodePlaceLink(session)).toMatchObject({ ok: false, reason });
  expect((await getEmbedChoices(session))[0]).toMatchObject({
    label: 'All slides',
    refusal: reason,
  });
});

test('a lesson with more slides than a playlist holds gets no embed that would not open', async () => {
  const [embed] = await getEmbedChoices(await openFile(createLesson('Long', 501, 1)));
  expect(embed.refusal).toContain('at most 500 slides');
});
