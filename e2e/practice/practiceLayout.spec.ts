import type { Page } from '@playwright/test';
import { expect, test } from '../support/test.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

/** The first problem of each series, and how many of them are answered. */
const SERIES = [
  ['table-4821-1', 12],
  ['table5-4821-23', 8],
  ['next2-10-16', 15],
  ['change', 16],
] as const;

/** The places of the choices and of the table's cells, in whole pixels. */
const getPlaces = (page: Page, selector: string): Promise<string[]> =>
  page.locator(selector).evaluateAll((all) =>
    all.map((one) => {
      const { x, y, width, height } = one.getBoundingClientRect();
      return [x, y, width, height].map(Math.round).join();
    }),
  );

const measureOverflow = (page: Page): Promise<number> =>
  page
    .locator('.practice-figure-body')
    .evaluate((it) => Math.max(it.scrollHeight - it.clientHeight, it.scrollWidth - it.clientWidth));

/** Takes each question's last choice, and then gives up on a follow-up question. */
async function answer(page: Page): Promise<void> {
  for (const choices of await page.locator('.practice-choices').all())
    await choices.getByRole('button').last().click();
  for (const next of await page.getByRole('button', { name: /^(Check|Show me)$/ }).all())
    await next.click();
  await expect(page.locator('.verdict-box')).toBeInViewport();
}

for (const viewport of [
  { width: 1280, height: 650 },
  { width: 1920, height: 1080 },
])
  for (const [first, count] of SERIES)
    test(`from ${first} at ${viewport.width} px, each picture fits, and answering moves no choice or cell`, async ({
      page,
    }) => {
      await page.setViewportSize(viewport);
      await page.goto(`./#view=practice&problem=${first}`);
      // A change has no cells until it is answered.
      const fixed = first.startsWith('change') ? '.question-option' : '.question-option, td';
      for (let solved = 0; solved < count; solved++) {
        await expect(page.locator('.question-option').first()).toBeEnabled();
        await page.evaluate(() => document.fonts.ready);
        const places = await getPlaces(page, fixed);
        await answer(page);
        expect.soft(await getPlaces(page, fixed), page.url()).toEqual(places);
        expect.soft(await measureOverflow(page), page.url()).toBe(0);
        await page.getByRole('button', { name: 'Next problem' }).click();
      }
    });
