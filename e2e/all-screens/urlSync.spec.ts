import type { Page } from '@playwright/test';
import { Paxoscope } from '../support/paxoscope.ts';
import { expect, test } from '../support/test.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

const slide = (page: Page, n: number, of: number) =>
  page.getByRole('list', { name: `Slide ${n} of ${of}` });

test('the address follows the lesson; Back, Forward and reload keep the slide', async ({
  page,
}) => {
  await page.goto('./#view=stage&scenario=introduction');
  await page.getByRole('button', { name: 'Next', exact: true }).click();
  await expect(slide(page, 2, 8)).toBeVisible();
  await page.keyboard.press('o');
  await page.getByRole('combobox', { name: 'Search' }).fill('multi/hole-slides');
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/#view=stage&scenario=multi\/hole-slides$/);
  await page.getByRole('button', { name: 'Next', exact: true }).click();
  await expect(slide(page, 2, 15)).toBeVisible();

  await page.goBack();
  await expect(slide(page, 2, 8)).toBeVisible();
  await page.goForward();
  await expect(slide(page, 2, 15)).toBeVisible();

  await new Paxoscope(page).sessionKept();
  await page.keyboard.press('v');
  await expect(page).toHaveURL(/#view=sandbox&scenario=multi\/hole-slides$/);
  await page.reload();
  await expect(page.getByRole('group', { name: 'Slides' })).toHaveText(/^Slide\s+2 of 15/);
  await page.goBack();
  await expect(slide(page, 2, 15)).toBeVisible();
  await page.goBack();
  await expect(slide(page, 2, 8)).toBeVisible();
});

test('a caption gives way to the events that follow it', async ({ page }) => {
  const scope = new Paxoscope(page);
  await scope.openPaused('multi/kill-the-leader');
  await expect(page.locator('.caption')).toBeVisible();
  await scope.step();
  await expect(page.locator('.caption')).toHaveCount(0);
  await expect(scope.narration).toBeVisible();
});

test('a link entered in the same tab sets the view and the full-size panel', async ({ page }) => {
  const scope = new Paxoscope(page);
  await scope.open();
  await expect(scope.cluster).toBeVisible();
  await page.goto('./#view=stage&scenario=multi/kill-the-leader');
  await expect(slide(page, 1, 3)).toBeVisible();
  await page.goto('./#view=bench&full=timeline&scenario=multi/late-rejections');
  await expect(scope.panel('Timeline')).toBeVisible();
  await expect(scope.cluster).toBeHidden();
});

test('a reload keeps the sandbox’s run after Back from a lesson', async ({ page }) => {
  const scope = new Paxoscope(page);
  await page.goto('./#view=sandbox');
  await scope.lane('S2').click();
  await page.getByRole('link', { name: 'Course', exact: true }).click();
  await page.getByRole('link', { name: /^6\. Holes/ }).click();
  await expect(page.getByRole('button', { name: 'Next', exact: true })).toBeVisible();
  await scope.sessionKept();
  await page.goBack();
  await scope.sessionKept();
  await page.getByRole('link', { name: 'Sandbox', exact: true }).click();
  await scope.sessionKept();
  await page.reload();
  await expect(scope.lane('S2', 'restart')).toBeVisible();
});
