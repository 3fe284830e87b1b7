import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { findLesson } from '#engine/scenario/course/course';
import { isTourScenario, TOUR_TITLE } from '#engine/scenario/course/tour';
import { says } from '../../src/testing/captions.testkit.ts';
import { CHECKOUT_DIR } from '../support/installedPackage.ts';
import { Paxoscope } from '../support/paxoscope.ts';
import { expect, test } from '../support/test.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });
test.slow();

/** The links are divided among this many tests, which can run side by side. */
const PARTS = 4;
const SCREENS = { stage: 'presentation', write: 'sandbox', bench: 'sandbox' };

const read = (path: string) => readFileSync(join(CHECKOUT_DIR, path), 'utf8');
const readTitle = (path: string) => JSON.parse(read(`public/${path}.json`)).title;

/** Returns each address of the page that the built manual links to, with the link's text. */
async function listLiveLinks(page): Promise<[string, string][]> {
  const pages = globSync('dist/manual/*.html', { cwd: CHECKOUT_DIR }).sort().map(read);
  const links = await page.evaluate(
    (html) =>
      Array.from(
        new DOMParser().parseFromString(html, 'text/html').querySelectorAll('a[href^="../#"]'),
        (link) => [link.getAttribute('href').slice('../'.length), link.textContent],
      ),
    pages.join(''),
  );
  return [...new Map<string, string>(links)];
}

for (let part = 0; part < PARTS; part++)
  test(`every live link of the manual opens what it names, part ${part + 1}`, async ({ page }) => {
    const links = (await listLiveLinks(page)).filter((_, i) => i % PARTS === part);
    expect(links.length).toBeGreaterThan(20);
    for (const [hash, text] of links)
      await test.step(`${text} (${hash.slice(0, 60)})`, async () => {
        const { view, scenario, playlist, run } = Object.fromEntries(
          new URLSearchParams(hash.slice(1)),
        );
        // Another screen comes first, so that nothing of the previous link can pass for this one.
        const between = view === 'check' ? 'practice' : 'check';
        await page.goto(`./#view=${between}`);
        await expect(page.locator('.app')).toHaveAttribute('data-screen', between);
        await page.goto(`./${hash}`);
        await expect(page.locator('.app')).toHaveAttribute('data-screen', SCREENS[view] ?? view);
        const deck = isTourScenario(scenario) ? TOUR_TITLE : findLesson(scenario)?.title;
        if (scenario || playlist) {
          const file = scenario ? `scenarios/${scenario}` : `playlists/${playlist}`;
          await expect
            .poll(() => page.title())
            .toContain((view === 'stage' && deck) || readTitle(file));
        }
        if (run) {
          const title = text.replace(/\s+/g, ' ');
          const caption = title === 'Be the network' ? says.networkIntroduced() : title;
          await expect(new Paxoscope(page).narration).toContainText(caption);
        }
        await expect(page.getByRole('alert')).toHaveCount(0);
      });
  });
