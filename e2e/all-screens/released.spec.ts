import { readFileSync, writeFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import type { Locator, Page } from '@playwright/test';
import { Paxoscope } from '../support/paxoscope.ts';
import { StaticHost } from '../support/staticHost.ts';
import { expect, test } from '../support/test.ts';

const readFixture = (name: string) =>
  JSON.parse(readFileSync(`fixtures/releases/${name}.json`, 'utf8'));

const PLACES = readFixture('lesson-links');

/** Fills the storage before the first visit, and leaves it to the page afterwards. */
async function storeOnce(page: Page, stored: Record<string, string>): Promise<void> {
  await page.addInitScript((items) => {
    if (localStorage.length === 0) Object.assign(localStorage, items);
  }, stored);
}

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
    await storeOnce(page, stored);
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
  const [embed] = readFixture('0d532ec0/embeds');
  await page.setViewportSize({ width: embed.width, height: embed.height });
  await page.goto(`./${embed.hash}`);
  const timeline = page.getByRole('region', { name: 'Timeline', exact: true });
  await expect(timeline.getByLabel(/^accept\b.*: a\+=y$/).first()).toBeInViewport();
});

const EMBEDS = readFixture('d9b1070a/embeds');

for (const [index, { hash, width, height, event, regions }] of EMBEDS.entries())
  test(`embed ${index + 1} of d9b1070a keeps its event, and the panels that it names`, {
    tag: '@ci',
  }, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await page.goto(`./${hash}`);
    await expect(page.getByRole('slider', { name: 'Position' })).toHaveValue(String(event));
    if (!hash.includes('regions=')) return;
    const names = ['Caption', ...regions];
    for (const name of names)
      await expect(page.getByRole('region', { name, exact: true })).toBeVisible();
    await expect(page.getByRole('region')).toHaveCount(names.length);
  });

test('the links of 5e47252b open the algorithm on one page', { tag: '@ci' }, async ({ page }) => {
  const links = JSON.parse(readFileSync('fixtures/releases/5e47252b/reference-links.json', 'utf8'));
  for (const { hash, protocol, glossaryInView } of links) {
    await page.goto('about:blank');
    await page.goto(`./${hash}`);
    await expect(page.getByRole('heading', { name: protocol, exact: true })).toBeVisible();
    const glossary = page.getByRole('heading', { name: 'Glossary' });
    if (glossaryInView) await expect(glossary).toBeInViewport();
    else await expect(glossary).not.toBeInViewport();
  }
});

test.describe('from 34461c14', () => {
  test.use({ contextOptions: { reducedMotion: 'reduce' } });

  const network = readFixture('34461c14/network');

  for (const [place, hash] of [
    ['the saved session', ''],
    ['an embed', network.embedHash],
  ])
    test(`Be the network delivers its waiting messages in ${place}`, async ({ page }) => {
      const app = new Paxoscope(page);
      if (hash === '') await storeOnce(page, network.localStorage);
      await page.goto(`./${hash}`);
      await expect(app.position).toHaveValue(String(network.event));
      for (const name of network.waiting) await expect(app.offer(name)).toBeVisible();
      for (const [server, ...cells] of network.acceptors) {
        const row = app.panel('Acceptors').getByRole('row', { name: new RegExp(`^${server}`) });
        for (const [index, name] of cells.entries())
          await expect(row.getByRole('cell').nth(index)).toHaveAccessibleName(name);
      }
      await app.offer(network.nextClick).click();
      await expect(app.position).toHaveValue(String(network.eventAfterClick));
    });

  test('the log keeps its dragged edge, until Enter resets it', async ({ page }) => {
    const { localStorage: stored, logWidth, logWidthAfterReset } = readFixture('34461c14/log-edge');
    await storeOnce(page, stored);
    await page.goto('./');
    const edge = page.getByRole('separator', { name: 'Log width' });
    await expect(edge).toHaveAttribute('aria-valuenow', String(logWidth));
    await edge.press('Enter');
    await expect(edge).toHaveAttribute('aria-valuenow', String(logWidthAfterReset));
  });

  test('a link to an experiment goes on from caption to caption', async ({ page }) => {
    const [fourth, fifth] = readFixture('34461c14/garbage-collection').slice(3);
    const app = new Paxoscope(page);
    await page.goto(`./${fourth.hash}`);
    await expect(app.position).toHaveValue(String(fourth.event));
    await app.button('Next phase').click();
    await expect(app.position).toHaveValue(String(fifth.event));
  });

  const lesson = readFixture('34461c14/shared-lesson');

  /** Goes from the shared lesson's first slide to its question, and returns the wrong choice. */
  async function openQuestion(page: Page): Promise<Locator> {
    await expect(page.getByText(lesson.captions[0]).first()).toBeVisible();
    await new Paxoscope(page).button('Next').click();
    return page.getByRole('button', { name: lesson.wrongChoice });
  }

  test('a shared lesson gives a choice its verdict at once, also after a reload', async ({
    page,
  }) => {
    await page.goto(`./${lesson.hash}`);
    const choice = await openQuestion(page);
    const reason = page.getByText(lesson.reason).first();
    await choice.click();
    await expect(reason).toBeVisible();
    await page.reload();
    await openQuestion(page);
    await choice.click();
    await expect(reason).toBeVisible();
  });

  test('a shared lesson in an embed only marks the choice', async ({ page }) => {
    await page.goto(`./${lesson.embedHash}`);
    const choice = await openQuestion(page);
    await choice.click();
    await expect(choice).toHaveAttribute('aria-pressed', 'true');
    await expect(page.getByText(lesson.reason)).toBeHidden();
  });
});
