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
  await expect(page.getByRole('textbox', { name: 'Link to this moment' })).toHaveValue(
    /#view=\w+&run=/,
  );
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
  await page.getByRole('button', { name: 'Search', exact: true }).click();
  const drafts = page.getByRole('region', { name: 'Your drafts' });
  expect(await download(drafts.getByRole('button', { name: /^Download/ }))).toMatch(/my-lesson/);
  expect(blocked).toEqual([]);

  await page.unrouteAll();
  await page.reload();
  await expect(title).toHaveValue('My lesson');
});

const downloadAlert = (page: Page) =>
  page.getByRole('alert').filter({ hasText: 'Part of Paxoscope could not be downloaded' });

async function openSecondSlide(page: Page): Promise<Locator> {
  await page.goto('./#view=stage&scenario=introduction');
  await expect(page.getByRole('list', { name: 'Slide 1 of' })).toBeVisible();
  await page.keyboard.press('PageDown');
  const slide = page.getByRole('list', { name: 'Slide 2 of' });
  await expect(slide).toBeVisible();
  return slide;
}

test('without a connection the lesson stays on screen, and retrying works', async ({
  page,
  context,
}) => {
  const scope = new Paxoscope(page);
  const slide = await openSecondSlide(page);
  const sandbox = page.getByRole('link', { name: 'Sandbox', exact: true });
  await context.setOffline(true);
  await sandbox.click();
  await expect(downloadAlert(page)).toBeVisible();
  await expect(slide).toBeVisible();
  expect(await download(scope.button('Save the run as a file'))).toMatch(/\.json$/);
  await scope.button('Reload and continue').click();
  await expect(page.getByText('There is still no connection.')).toBeVisible();
  await page.evaluate(() => location.assign('#view=stage&scenario=two-proposals'));
  await expect(page.getByText('This scenario could not be loaded')).toBeVisible();
  await expect(slide).toBeVisible();

  await context.setOffline(false);
  await sandbox.click();
  await expect(scope.button('Put')).toBeVisible();
  // `npm start` serves this page.
  expect(await page.evaluate(() => navigator.serviceWorker.getRegistrations())).toEqual([]);
});

test('when code is missing on the server, the lesson stays and a reload resumes it', async ({
  page,
}) => {
  const scope = new Paxoscope(page);
  const slide = await openSecondSlide(page);
  await blockCode(page);
  await page.keyboard.press('v');
  await expect(downloadAlert(page)).toBeVisible();
  await expect(slide).toBeVisible();
  await page.unrouteAll();
  await Promise.all([page.waitForEvent('load'), scope.button('Reload and continue').click()]);
  await expect(slide).toBeVisible();
  await page.keyboard.press('v');
  await expect(scope.position).toBeVisible();
});
