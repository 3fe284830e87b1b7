import { gzipSync } from 'node:zlib';
import type { Page } from '@playwright/test';
import { withoutPrefetch } from '../support/prefetch.ts';
import { expect, test } from '../support/test.ts';

test.beforeEach(({ page }) => withoutPrefetch(page));

/**
 * Guards against accidents, about 10% above the sizes, in gzipped kB of script and style. A first visit opens Home. A
 * lesson and the sandbox each come with the dialogs that save work, and `bench` also with Details.
 */
const MAX_KB = { home: 680, stage: 745, sandbox: 860, bench: 945 };

for (const [view, maxKb] of Object.entries(MAX_KB)) {
  test(`the first screen of the ${view} loads under ${maxKb} kB of script and style`, {
    tag: '@ci',
  }, async ({ page }) => {
    const loaded = codeLoadedBy(page);
    await page.goto(`./#paused&view=${view}`);
    const name = { stage: 'Cluster', bench: 'Inspector' }[view] ?? 'Timeline';
    await expect(page.getByRole('region', { name, exact: true })).toBeVisible();
    await page.waitForLoadState('networkidle');
    // The first picture shares its stylesheets with the page.
    const files = [...new Map(await Promise.all(loaded))];
    const sum = files.reduce((total, [, bytes]) => total + bytes, 0);
    expect(sum, JSON.stringify(files, null, 1)).toBeLessThan(maxKb * 1000);
    expect(sum, 'the scripts were measured').toBeGreaterThan(50_000);
  });
}

const MAX_PRACTICE_KB = 530;

test(`Practice loads under ${MAX_PRACTICE_KB} kB of script and style`, { tag: '@ci' }, async ({
  page,
}) => {
  const loaded = codeLoadedBy(page);
  await page.goto('./#view=practice');
  await expect(page.getByRole('tablist').first()).toBeVisible();
  await page.waitForLoadState('networkidle');
  const files = [...new Map(await Promise.all(loaded))];
  const sum = files.reduce((total, [, bytes]) => total + bytes, 0);
  expect(sum, JSON.stringify(files, null, 1)).toBeLessThan(MAX_PRACTICE_KB * 1000);
  expect(sum, 'the scripts were measured').toBeGreaterThan(50_000);
});

const MAX_REFERENCE_KB = 665;

test(`the reference page loads under ${MAX_REFERENCE_KB} kB, and only when it is opened`, {
  tag: '@ci',
}, async ({ page }) => {
  const loaded = codeLoadedBy(page);
  await page.goto('./#view=reference');
  await expect(page.getByRole('heading', { name: 'Glossary' })).toBeVisible();
  await page.waitForLoadState('networkidle');
  const files = [...new Map(await Promise.all(loaded))];
  const sum = files.reduce((total, [, bytes]) => total + bytes, 0);
  expect(sum, JSON.stringify(files, null, 1)).toBeLessThan(MAX_REFERENCE_KB * 1000);
  const ownFiles = files.map(([name]) => name).filter((name) => name.includes('/Reference-'));
  expect(ownFiles).not.toEqual([]);

  const home = await page.context().newPage();
  await withoutPrefetch(home);
  const loadedByHome = codeLoadedBy(home);
  await home.goto('./#view=home&part=course');
  await expect(home.getByRole('link', { name: 'The algorithm on one page' })).toBeVisible();
  await home.waitForLoadState('networkidle');
  expect((await Promise.all(loadedByHome)).filter(([name]) => ownFiles.includes(name))).toEqual([]);
});

/** The name and size of each script and stylesheet. The list grows as the page loads. */
function codeLoadedBy(page: Page): readonly Promise<readonly [string, number]>[] {
  const loaded: Promise<readonly [string, number]>[] = [];
  page.on('response', (response) => {
    const kind = response.request().resourceType();
    if (kind !== 'script' && kind !== 'stylesheet') return;
    const size = response.body().then((body) => gzipSync(body).length);
    loaded.push(size.then((bytes) => [new URL(response.url()).pathname, bytes]));
  });
  return loaded;
}
