import type { Locator, Page } from '@playwright/test';
import { Paxoscope } from './paxoscope';
import { expect, test } from './test';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

/** Fails every further request for script or style, and returns the list of their URLs. */
async function blockCode(page: Page): Promise<string[]> {
  const blocked: string[] = [];
  await page.route(/\.(js|css)$/, (route) => {
    blocked.push(route.request().url());
    return route.abort();
  });
  return blocked;
}

async function download(button: Locator): Promise<string> {
  const [file] = await Promise.all([button.page().waitForEvent('download'), button.click()]);
  return file.suggestedFilename();
}

test('the session, a link and a file are saved without loading more code', async ({ page }) => {
  const scope = new Paxoscope(page);
  await scope.openPaused();
  const blocked = await blockCode(page);
  await scope.step(3);
  await scope.sessionKept();
  await scope.button('Share').click();
  await expect(page.getByRole('textbox', { name: 'Link to this moment' })).toHaveValue(/#run=/);
  expect(await download(scope.button('Save file'))).toMatch(/\.json$/);
  expect(blocked).toEqual([]);

  await page.unrouteAll();
  await page.reload();
  await expect(scope.position).toHaveValue('3');
});

test('a draft is stored and downloaded without loading more code', async ({ page }) => {
  await page.goto('./#view=write&scenario=introduction');
  const title = page.getByRole('textbox', { name: 'Title of the lesson' });
  await expect(title).toBeVisible();
  const blocked = await blockCode(page);
  await title.fill('My lesson');
  await page.getByRole('button', { name: 'Browse scenarios' }).click();
  const drafts = page.getByRole('region', { name: 'Your drafts' });
  expect(await download(drafts.getByRole('button', { name: /^Download/ }))).toMatch(/my-lesson/);
  expect(blocked).toEqual([]);

  await page.unrouteAll();
  await page.reload();
  await expect(title).toHaveValue('My lesson');
});

test('the run can be saved when the next screen fails to load', async ({ page, misdeeds }) => {
  const scope = new Paxoscope(page);
  await page.goto('./#view=stage&scenario=introduction');
  await expect(scope.panel('Cluster')).toBeVisible();
  await blockCode(page);
  await page.goto('./#view=bench');
  expect(await download(scope.button('Save the run as a file'))).toMatch(/\.json$/);
  // The failed requests are logged as errors.
  misdeeds.errors.length = 0;
});
