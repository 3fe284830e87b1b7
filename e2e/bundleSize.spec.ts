import { gzipSync } from 'node:zlib';
import type { Page } from '@playwright/test';
import { expect, test } from './test';

/** A loose guard against accidents: gzipped bytes of script and style for the first screen. */
const MAX_BYTES = 400_000;

for (const view of ['bench', 'stage']) {
  test(`the first screen of the ${view} loads under 400 kB of script and style`, async ({
    page,
  }) => {
    const loaded = codeLoadedBy(page);
    await page.goto(`./#paused&view=${view}`);
    await expect(page.getByRole('region', { name: 'Cluster', exact: true })).toBeVisible();
    await page.waitForLoadState('networkidle');
    const files = await Promise.all(loaded);
    const sum = files.reduce((total, [, bytes]) => total + bytes, 0);
    expect(sum, JSON.stringify(files, null, 1)).toBeLessThan(MAX_BYTES);
    expect(sum, 'the scripts were measured').toBeGreaterThan(50_000);
  });
}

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
