import { test as base, firefox, type Page } from '@playwright/test';
import { findFirefox } from '../../scripts/browser/system.mjs';
import { unpackLinkJson } from '../../src/engine/scenario/sharing/link/codec.ts';
import { Paxoscope } from '../support/paxoscope.ts';
import { expect } from '../support/test.ts';

const { path: executablePath, reason } = findFirefox();

/** `page` is Chromium's. The channel drives an ordinary Firefox over WebDriver BiDi. */
const test = base.extend<{ firefoxPage: Page }>({
  firefoxPage: async ({ baseURL, viewport }, use) => {
    const browser = await firefox.launch({
      channel: 'moz-firefox',
      executablePath,
      args: [],
      firefoxUserPrefs: { 'ui.prefersReducedMotion': 1 },
    });
    const page = await browser.newPage({ baseURL, viewport });
    const errors: string[] = [];
    page.on('pageerror', (error) => errors.push(error.message));
    await use(page);
    await browser.close();
    expect(errors).toEqual([]);
  },
});

test.skip(executablePath === undefined, reason);
test.use({ contextOptions: { reducedMotion: 'reduce' } });

async function readCaptions(page: Page): Promise<unknown[]> {
  await page.goto('./#view=stage&scenario=multi/hole-takeover');
  const caption = page.locator('.slide-words');
  const captions = [];
  for (let slide = 1; slide <= 12; slide++) {
    await expect(page.getByRole('list', { name: `Slide ${slide} of 12` })).toBeVisible();
    captions.push(await caption.textContent());
    if (slide < 12) await page.keyboard.press('PageDown');
  }
  return captions;
}

async function readRunHash(page: Page): Promise<string> {
  const scope = new Paxoscope(page);
  await scope.button('Help').click();
  await scope.button('Hash of this run').click();
  return page.getByLabel('Fingerprint', { exact: true }).innerText();
}

async function createLink(page: Page): Promise<string> {
  await new Paxoscope(page).button('Share').click();
  const link = page.getByRole('textbox', { name: /^Link to this/ });
  await expect(link).toHaveValue(/#view=\w+&run=/);
  return link.inputValue();
}

/** The actions, the position and the digest of the snapshot. */
async function readLinkBody(link: string): Promise<unknown> {
  const text = new URLSearchParams(new URL(link).hash.slice(1)).get('run') ?? '';
  return JSON.parse(unpackLinkJson(text).json);
}

test('a lesson has the same slides and the same hash in Firefox', async ({ page, firefoxPage }) => {
  const results = [];
  for (const browser of [page, firefoxPage]) {
    const captions = await readCaptions(browser);
    await browser.keyboard.press('v');
    results.push({ captions, hash: await readRunHash(browser) });
  }
  expect(results[0]?.hash).toMatch(/^[0-9a-f]{16}$/);
  expect(results[1]).toEqual(results[0]);
});

test('a request in Firefox’s sandbox is answered, and its link replays in Chromium', async ({
  page,
  firefoxPage,
}) => {
  const scope = new Paxoscope(firefoxPage);
  await firefoxPage.goto('./#view=sandbox');
  await scope.button('Put').click();
  const answer = { name: 'a=x ok' };
  await expect(firefoxPage.getByRole('button', answer)).toBeVisible({ timeout: 60_000 });
  await expect(scope.button('Play')).toBeVisible();
  const link = await createLink(firefoxPage);

  await page.goto(link);
  await expect(page.getByRole('button', answer)).toBeVisible();
  expect(await readLinkBody(await createLink(page))).toEqual(await readLinkBody(link));
});

test('a link from Chromium opens in Firefox with the same digest', async ({
  page,
  firefoxPage,
}) => {
  const scope = new Paxoscope(page);
  await scope.openPaused();
  await scope.step(6);
  await scope.server('S2, up').click();
  await scope.step(6);
  const link = await createLink(page);

  await firefoxPage.goto(link);
  await expect(new Paxoscope(firefoxPage).server('S2, crashed')).toBeVisible();
  expect(await readLinkBody(await createLink(firefoxPage))).toEqual(await readLinkBody(link));
});
