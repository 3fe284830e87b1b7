import { readFileSync, writeFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import type { Page } from '@playwright/test';
import { StaticHost } from '../support/staticHost';
import { expect, test } from '../support/test';

const PLACES = JSON.parse(readFileSync('fixtures/releases/lesson-links.json', 'utf8'));

async function expectPlace(page: Page, shows: string): Promise<void> {
  await expect(page.getByRole('list', { name: shows.split(', ').at(-1) })).toBeVisible();
  await expect(page.getByRole('alert')).toHaveCount(0);
}

async function openLinks(page: Page, address: string): Promise<void> {
  for (const { hash, shows } of PLACES) {
    await page.goto(address + hash);
    await expectPlace(page, shows);
  }
}

const hostedTest = test.extend<{ host: StaticHost }>({
  // biome-ignore lint/correctness/noEmptyPattern: Playwright requires the pattern
  host: ({}, use) => use(new StaticHost('/')),
  baseURL: async ({ host }, use) => {
    await use(await host.start());
    await host.stop();
  },
});

hostedTest(
  'a reader returns to the lesson, online and offline',
  { tag: '@ci' },
  async ({ page, host }) => {
    const [, { localStorage: stored, shows }] = PLACES;
    await page.addInitScript((items) => {
      if (localStorage.length === 0) Object.assign(localStorage, items);
    }, stored);
    await page.goto('./');
    await expectPlace(page, shows);

    await page.waitForFunction(() => navigator.serviceWorker.controller?.state === 'activated');
    host.requests.length = 0;
    await openLinks(page, './');
    expect(host.requests.filter((file) => file.startsWith('released/'))).toEqual([]);

    host.isOnline = false;
    await page.reload();
    await expectPlace(page, PLACES.at(-1).shows);
    await openLinks(page, './');
  },
);

test(
  'released links open in their lessons in the single file',
  { tag: '@ci' },
  async ({ page, request, misdeeds }, testInfo) => {
    const path = testInfo.outputPath('paxoscope.html');
    writeFileSync(path, await (await request.get('paxoscope.html')).text());
    const { href } = pathToFileURL(path);
    await openLinks(page, href);
    misdeeds.externalRequests = misdeeds.externalRequests.filter((url) => !url.startsWith(href));
  },
);

test('an embed shows the arrows of its opened column', { tag: '@ci' }, async ({ page }) => {
  const [embed] = JSON.parse(readFileSync('fixtures/releases/0d532ec0/embeds.json', 'utf8'));
  await page.setViewportSize({ width: embed.width, height: embed.height });
  await page.goto(`./${embed.hash}`);
  const timeline = page.getByRole('region', { name: 'Timeline', exact: true });
  await expect(timeline.getByLabel(/^accept\b.*: a\+=y$/).first()).toBeInViewport();
});

const EMBEDS = JSON.parse(readFileSync('fixtures/releases/d9b1070a/embeds.json', 'utf8'));

for (const [index, { hash, width, height, event, regions }] of EMBEDS.entries())
  test(`embed ${index + 1} of d9b1070a keeps its event, and the panels that it names`, {
    tag: '@ci',
  }, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await page.goto(`./${hash}`);
    await expect(page.getByRole('slider', { name: 'Position' })).toHaveValue(String(event));
    if (!hash.includes('regions=')) return;
    for (const name of regions)
      await expect(page.getByRole('region', { name, exact: true })).toBeVisible();
    await expect(page.getByRole('region')).toHaveCount(regions.length);
  });
