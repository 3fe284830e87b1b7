import { test as base } from '@playwright/test';
import { launch, type Page as PuppeteerPage } from 'puppeteer-core';
import { findFirefox } from '../../scripts/browser/system.ts';
import { unpackLinkJson } from '../../src/engine/scenario/sharing/link/codec.ts';
import { Paxoscope } from '../support/paxoscope.ts';
import { expect } from '../support/test.ts';

// Playwright needs its own build of Firefox, so Puppeteer drives the installed one. In these tests
// `page` is Chromium's. The helpers use only methods that both tools have, and work in either browser.

const executablePath = findFirefox();

const test = base.extend<{ firefox: PuppeteerPage }>({
  firefox: async ({ viewport }, use) => {
    const browser = await launch({
      browser: 'firefox',
      executablePath,
      defaultViewport: viewport,
      extraPrefsFirefox: { 'ui.prefersReducedMotion': 1 },
      timeout: 0,
    });
    const page = await browser.newPage();
    // The test's own timeout still applies.
    page.setDefaultTimeout(0);
    const errors: unknown[] = [];
    page.on('pageerror', (error) => errors.push(error));
    await use(page);
    await browser.close();
    expect(errors).toEqual([]);
  },
});

test.skip(executablePath === undefined, 'Firefox is not installed');
test.use({ contextOptions: { reducedMotion: 'reduce' } });

async function readCaptions(page, baseURL): Promise<string[]> {
  await page.goto(`${baseURL}#view=stage&scenario=multi/hole-takeover`);
  const captions = [];
  for (let slide = 1; slide <= 12; slide++) {
    await page.waitForSelector(`#root [aria-label="Slide ${slide} of 12"]`);
    captions.push(await page.$eval('.slide-words', (caption) => caption.textContent));
    if (slide < 12) await page.keyboard.press('PageDown');
  }
  return captions;
}

async function readRunHash(page): Promise<string> {
  await press(page, 'Help');
  await press(page, 'Hash of this run');
  const output = await page.waitForSelector('[aria-label="Fingerprint"]');
  return output.evaluate((element) => element.textContent);
}

/**
 * Waits until `find` returns an element in the page, and returns that element. Puppeteer's
 * `waitForFunction` is no substitute: it calls `Function()`, which the page's security policy forbids.
 */
async function waitForElement(page, find, argument?: string) {
  const look = async () => (await page.evaluateHandle(find, argument)).asElement();
  await expect.poll(async () => (await look()) !== null, { timeout: 0 }).toBe(true);
  return look();
}

async function press(page, name: string): Promise<void> {
  const find = (wanted) =>
    [...document.querySelectorAll('button')].find(
      (button) =>
        button.checkVisibility() && (button.ariaLabel ?? button.textContent.trim()) === wanted,
    );
  await (await waitForElement(page, find, name)).click();
}

async function createLink(page): Promise<string> {
  await press(page, 'Share');
  const field = await waitForElement(page, () =>
    [...document.querySelectorAll('input')].find(({ value }) => /#view=\w+&run=/.test(value)),
  );
  return field.evaluate(({ value }) => value);
}

/** Returns what a link stores: the actions, the position and the digest of the snapshot. */
function readLinkBody(link: string): unknown {
  const text = new URLSearchParams(new URL(link).hash.slice(1)).get('run') ?? '';
  return JSON.parse(unpackLinkJson(text).json);
}

test.describe('in Firefox', { tag: '@ci' }, () => {
  test('a lesson has the same slides and the same hash', async ({ page, firefox, baseURL }) => {
    const results = [];
    for (const browser of [page, firefox]) {
      const captions = await readCaptions(browser, baseURL);
      await browser.keyboard.press('v');
      await browser.waitForSelector('[aria-label="Playback"] [aria-label="Position"]');
      results.push({ captions, hash: await readRunHash(browser) });
    }
    expect(results[0]?.hash).toMatch(/^[0-9a-f]{16}$/);
    expect(results[1]).toEqual(results[0]);
  });

  test('a request is answered, and its link replays in Chromium', async ({
    page,
    firefox,
    baseURL,
  }) => {
    await firefox.goto(`${baseURL}#view=sandbox`);
    await press(firefox, 'Put');
    await firefox.waitForSelector('::-p-aria([name="a=x ok"][role="button"])');
    await firefox.waitForSelector('button[aria-label="Play"]');
    const link = await createLink(firefox);

    await page.goto(link);
    await expect(page.getByRole('button', { name: 'a=x ok' })).toBeVisible();
    expect(readLinkBody(await createLink(page))).toEqual(readLinkBody(link));
  });

  test('a link from Chromium opens with the same digest', async ({ page, firefox }) => {
    const scope = new Paxoscope(page);
    await scope.openPaused();
    await scope.step(6);
    await scope.server('S2, up').click();
    await scope.step(6);
    const link = await createLink(page);

    await firefox.goto(link);
    await firefox.waitForSelector('[aria-label^="S2, crashed"]');
    expect(readLinkBody(await createLink(firefox))).toEqual(readLinkBody(link));
  });
});
