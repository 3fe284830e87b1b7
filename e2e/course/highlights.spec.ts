import type { Page } from '@playwright/test';
import { isTourScenario, TOUR_VERSIONS } from '../../src/engine/scenario/course/tour.ts';
import {
  LIBRARY_LESSON_IDS,
  loadBundled,
} from '../../src/testing/engine/scenario/catalogue.testkit.ts';
import { type DeckSlide, listSlides } from '../support/courseDeck.ts';
import { createHighlightCheck } from '../support/highlightCheck.ts';
import { expect, sharedPageTest, test } from '../support/test.ts';

// The highlights of the tour and the library at lecture hall size. `motion.slow.spec.ts` checks those
// of the course as it walks it.

test.use({ contextOptions: { reducedMotion: 'reduce' }, viewport: { width: 1280, height: 720 } });

for (const tour of TOUR_VERSIONS)
  sharedPageTest(`the tour ${tour.id}: what it points at is seen`, async ({ page }) => {
    await page.goto(`./#view=stage&scenario=${tour.id}&slide=1`);
    await expect(page.locator('[aria-current]', { hasText: 'The problem' })).toBeVisible();
    await expectTargetsSeen(page, [
      ...tour.textFirst.map(() => null),
      ...tour.scenarios.flatMap(listSlides),
    ]);
  });

for (const id of LIBRARY_LESSON_IDS.filter((one) => !isTourScenario(one)))
  sharedPageTest(`${id}: what it points at is seen`, async ({ page }) => {
    await openLesson(page, id);
    await expectTargetsSeen(page, listSlides(id));
  });

async function expectTargetsSeen(page: Page, slides: readonly DeckSlide[]): Promise<void> {
  await page.evaluate(() => document.fonts.ready);
  const checkSlide = createHighlightCheck(page);
  for (const [i, slide] of slides.entries()) {
    if (!slide) continue;
    // A real click waits for several frames; the tests at the end of this file use one.
    await page.getByRole('button', { name: `Slide ${i + 1}`, exact: true }).dispatchEvent('click');
    await checkSlide(slide);
  }
}

/** Waits for the title, because the shared page still shows the previous lesson. */
async function openLesson(page: Page, id: string): Promise<void> {
  const { title } = loadBundled(id);
  await page.goto(`./#view=stage&scenario=${id}`);
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(title);
}

for (const [id, cells, text] of [
  ['apply-over-holes', ['S1, key/value store: k: xy', 'S2, key/value store: k: y'], /reply\s*“y”/],
  ['answers-kept-for-ever', [/^S1, duplicate table: .*\+3 more$/], 'C1: '],
  ['holes-never-filled', [], 'waiting for the hole in instance 0'],
  ['done-not-monotone', ['S1, Done 0', 'S1, Min 1'], 'Done 0Min 1'],
] as const)
  sharedPageTest(`${id}: the diagrams show what its last slide discusses`, async ({ page }) => {
    await openLesson(page, `bugs/${id}`);
    await page
      .getByRole('button', { name: /^Slide \d+$/ })
      .last()
      .click();
    const log = page.getByRole('region', { name: 'Log' });
    for (const name of cells)
      await expect(log.getByRole('cell', { name, exact: true })).toBeVisible();
    await expect(page.locator('.slide-diagrams')).toContainText(text);
  });

for (const [id, count] of [
  ['bugs/local-read', 1],
  ['multi/clearing-3', 0],
] as const)
  test(`${id}: the help mentions maps only where they are drawn`, async ({ page }) => {
    await page.goto(`./#view=stage&scenario=${id}`);
    await page.getByRole('button', { name: 'Help' }).click();
    const help = page.getByRole('dialog', { name: 'Help' });
    await expect(help).toBeVisible();
    await expect(help.getByText('Each row of the log')).toHaveCount(count);
  });
