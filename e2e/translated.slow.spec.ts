import { readFileSync } from 'node:fs';
import { Paxoscope } from './paxoscope';
import { expect, test } from './test';
import { simulateBrowserTranslation } from './translate';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const LESSONS = [
  'hole-and-no-op',
  'life-of-an-append',
  'multi/clearing-3',
  'multi/clearing-5',
  'multi/duel-backoff',
  'multi/duel-retry',
  'multi/duel-wait',
  'multi/hole-slides',
  'multi/hole-takeover',
  'multi/hole-witness',
  'multi/late-rejections',
  'multi/late-rejections-wrong',
  'multi/split-leader',
  'multi/stable-leader',
  'bugs/small-quorum',
  'bugs/multi-small-quorum',
];

/** A lesson's captions as displayed, slide by slide. */
function getCaptions(id: string): readonly string[] {
  const { script } = JSON.parse(readFileSync(`public/scenarios/${id}.json`, 'utf8')) as {
    script: readonly { readonly say?: string | { readonly text: string } }[];
  };
  return script.flatMap(({ say }) => {
    const text = typeof say === 'string' ? say : say?.text;
    return text ? [text.replaceAll(/\*\*|[*`]/g, '')] : [];
  });
}

test('every lesson plays to its end while the browser translates the page', async ({ page }) => {
  test.slow();
  const scope = new Paxoscope(page);
  await scope.openPaused();
  await simulateBrowserTranslation(page);
  const place = page.getByRole('group', { name: 'Slides' });
  for (const id of LESSONS) {
    const slides = getCaptions(id);
    await page.evaluate((next) => {
      location.hash = `#scenario=${next}`;
    }, id);
    await expect(page.getByRole('combobox', { name: 'Scenario' })).toHaveValue(id);
    await page.keyboard.press('Home');
    for (const [i, caption] of slides.entries()) {
      const isThere = new RegExp(`^Slide\\s+${i + 1} of`);
      if (!isThere.test((await place.textContent()) ?? '')) await page.keyboard.press('PageDown');
      await expect(place, id).toHaveText(isThere);
      await expect(page.locator('.caption'), id).toHaveText(caption);
    }
  }
  await expect(page.getByText('could not be drawn')).toHaveCount(0);
});
