import type { Page } from '@playwright/test';
import { PREFETCH_DELAY_MS } from '../../src/web/services/loadCode.ts';
import { holdRequest } from '../support/holdRequest.ts';
import { Paxoscope } from '../support/paxoscope.ts';
import { withoutPrefetch } from '../support/prefetch.ts';
import { expect, test } from '../support/test.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' }, serviceWorkers: 'block' });

const DETAILS_SCRIPT = '**/assets/detailsParts-*.js';
const PAGE_STYLES = '**/assets/index-*.css';
const DETAILS_STYLES = '**/assets/detailsParts-*.css';

const countDetailsRules = (page: Page): Promise<number> =>
  page.evaluate(() =>
    [...document.styleSheets]
      .filter(({ href }) => href?.includes('detailsParts-'))
      .reduce((count, sheet) => count + sheet.cssRules.length, 0),
  );

async function openSandbox(page: Page): Promise<Paxoscope> {
  const scope = new Paxoscope(page);
  await page.goto('./#view=sandbox');
  await expect(scope.panel('Timeline')).toBeVisible();
  return scope;
}

test('the main script does not wait for the script that sets the theme', async ({ page }) => {
  const themeScript = holdRequest(page, '**/assets/showPicture-*.js');
  const mainScript = page.waitForRequest('**/assets/index-*.js');
  await page.goto('./', { waitUntil: 'commit' });
  await mainScript;
  await (await themeScript).continue();
  await expect(page.getByRole('region', { name: 'Live cluster' })).toBeVisible();
});

test('the picture stays until Details has arrived, and the page says why', async ({ page }) => {
  await withoutPrefetch(page);
  const request = holdRequest(page, DETAILS_SCRIPT);
  const scope = await openSandbox(page);
  await scope.button('Details').click();
  await expect(page.getByText('Downloading…')).toBeVisible();
  await expect(scope.panel('Timeline')).toBeVisible();
  await expect(scope.panel('Log')).toBeVisible();
  await (await request).continue();
  await expect(scope.panel('Inspector')).toBeVisible();
  await expect(page.getByText('Downloading…')).toBeHidden();
});

test('Present shows no other caption while its own has not arrived', async ({ page }) => {
  const request = holdRequest(page, '**/assets/PresentedRun-*.js');
  const scope = await openSandbox(page);
  await scope.button('Put').click();
  await scope.button('Present').click();
  const caption = page.getByRole('region', { name: 'Caption' });
  await expect(caption).toBeFocused();
  await expect(caption).toHaveText('');
  await (await request).continue();
  await expect(caption).toContainText('a=x');
});

test('a stylesheet that failed in the background is requested again', async ({ page }) => {
  await page.clock.install();
  const request = holdRequest(page, DETAILS_STYLES);
  const scope = await openSandbox(page);
  await page.clock.fastForward(PREFETCH_DELAY_MS);
  const failure = page.waitForEvent('requestfailed');
  await (await request).abort();
  await failure;
  await scope.button('Details').click();
  await expect(scope.panel('Inspector')).toBeVisible();
  expect(await countDetailsRules(page)).toBeGreaterThan(0);
});

test('Details waits for a stylesheet that is still on its way', async ({ page }) => {
  await page.clock.install();
  const request = holdRequest(page, DETAILS_STYLES);
  const scope = await openSandbox(page);
  await page.clock.fastForward(PREFETCH_DELAY_MS);
  const styles = await request;
  await scope.button('Details').click();
  await expect(page.getByText('Downloading…')).toBeVisible();
  await expect(scope.panel('Inspector')).toBeHidden();
  await styles.abort();
  await expect(page.getByRole('alert')).toContainText('could not be downloaded');
  await scope.button('Details').click();
  await expect(scope.panel('Inspector')).toBeVisible();
  expect(await countDetailsRules(page)).toBeGreaterThan(0);
});

test('a stylesheet that keeps failing blocks only its own part', async ({ page }) => {
  await withoutPrefetch(page);
  await page.route(DETAILS_STYLES, (route) => route.abort());
  const scope = await openSandbox(page);
  await scope.button('Details').click();
  await expect(page.getByRole('alert')).toContainText('could not be downloaded');
  await page.getByRole('link', { name: 'Practice' }).click();
  await expect(page.getByRole('button', { name: 'Next problem' })).toBeVisible();
});

test('the page’s own stylesheet is requested again, and a second failure is reported', async ({
  page,
}) => {
  await page.route(PAGE_STYLES, (route) => route.abort(), { times: 1 });
  await openSandbox(page);
  await expect(page.locator('body')).toHaveCSS('margin', '0px');
  await page.route(PAGE_STYLES, (route) => route.abort());
  await page.reload();
  await expect(page.getByText(/\.css could not be loaded/)).toBeVisible();
});

for (const view of ['home', 'sandbox', 'bench'])
  test(`#view=${view} starts without a formatter, which is slow to create`, async ({ page }) => {
    await page.addInitScript(() => {
      const used: string[] = [];
      Object.assign(window, { usedFormatters: used });
      function watch(owner: object, name: string): void {
        const construct = (target, args) => used.push(name) && Reflect.construct(target, args);
        const apply = (target, self, args) => used.push(name) && Reflect.apply(target, self, args);
        owner[name] = new Proxy(owner[name], { construct, apply });
      }
      watch(Intl, 'DateTimeFormat');
      watch(Intl, 'NumberFormat');
      watch(Number.prototype, 'toLocaleString');
      watch(Date.prototype, 'toLocaleString');
    });
    await page.goto(`./#view=${view}`);
    await expect(new Paxoscope(page).panel('Log')).toBeVisible();
    expect(await page.evaluate('usedFormatters')).toEqual([]);
  });
