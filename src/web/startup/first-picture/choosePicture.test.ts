import { readFile } from 'node:fs/promises';
import { expect, test } from 'vitest';
import { fakeHistory } from '#testing/web/services/browser.testkit';
import { openTestPage } from '#testing/web/startup/createPageSession.testkit';
import { loadBundledScenario } from '../../services/scenarios/loadScenario.ts';
import { parseUrlOptions } from '../../services/url/urlHash.ts';
import { getPictureLink, getStartTheme, HOME_LINK, type StoredState } from './choosePicture.ts';

const LESSON = '#view=stage&scenario=course/02-two-phases';
const NOTHING: StoredState = { preferences: {}, hasProgress: false, restoresSession: () => false };

test.each([
  ['', HOME_LINK],
  ['#theme=dark', HOME_LINK],
  ['#paused&view=home', HOME_LINK],
  [LESSON, LESSON],
  ['#scenario=course%2F02-two-phases&theme=dark&view=stage', LESSON],
  [`#${encodeURIComponent(LESSON.slice(1))}).`, LESSON],
])('"%s" has the picture of the page that it opens', async (hash, link) => {
  expect(getPictureLink(hash, NOTHING)).toBe(link);
  const [asked, pictured] = await Promise.all(
    [hash, link].map(async (address) => {
      const { session } = await openTestPage('', { link: parseUrlOptions(address) });
      const deck = session.order.getState();
      return [session.layout.getState().view, deck?.lesson, deck?.at];
    }),
  );
  expect(asked).toEqual(pictured);
});

test.each([
  '#paused',
  '#watch',
  '#speaker=a1',
  '#view=sandbox',
  '#view=practice',
  '#scenario=course/02-two-phases',
  `${LESSON}&embed`,
  `${LESSON}&seed=3`,
  `${LESSON}&protocol=multi`,
  `${LESSON}&run=1.abc`,
  `${LESSON}&order=abc`,
])('%s has no picture', (hash) => {
  expect(getPictureLink(hash, NOTHING)).toBeNull();
});

test.each<[string, Partial<StoredState>, (string | null)[]]>([
  ['progress', { hasProgress: true }, [null, null, LESSON]],
  ['another tab’s session', { restoresSession: (asks) => !asks }, [null, HOME_LINK, LESSON]],
  ['a reloaded session', { restoresSession: () => true }, [null, HOME_LINK, null]],
  ['other terms', { preferences: { words: 'dslabs' } }, [null, null, null]],
])('no picture contradicts %s', (_what, stored, links) => {
  const hashes = ['', HOME_LINK, LESSON];
  expect(hashes.map((hash) => getPictureLink(hash, { ...NOTHING, ...stored }))).toEqual(links);
});

test.each([
  ['', 'dark'],
  ['#theme=projector', 'projector'],
  ['#theme=blue', 'dark'],
  ['#embed', 'system'],
  ['#embed&theme=light', 'light'],
])('with a stored dark theme, "%s" starts as %s', (hash, theme) => {
  expect(getStartTheme(hash, { ...NOTHING, preferences: { theme: 'dark' } })).toBe(theme);
});

test('a link that is followed while the page starts is the one that opens', async () => {
  const history = fakeHistory('#scenario=opening');
  const { state } = await openTestPage('scenario=opening', {
    history,
    async loadScenario(id) {
      if (id === 'opening') history.enter(LESSON);
      return loadBundledScenario((path) => readFile(`public/${path}`, 'utf8'), id);
    },
  });
  expect(state().scenarioId).toBe('course/02-two-phases');
});
