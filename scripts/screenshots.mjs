// `npm run screenshots`: takes the manual's pictures of the built page.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { encode } from 'modern-gif';
import { chromium } from 'playwright-core';
import { PNG } from 'pngjs';
import { serve } from '../bin/servePage.mjs';
import { launchOptions, recordedBrowser } from './browser/record.mjs';
import { buildPage } from './build/build.mjs';

const root = fileURLToPath(new URL('..', import.meta.url));
const docs = join(root, 'docs');

const FRAME_MS = 100;
const MAX_FRAMES = 600;
const POINTING_FRAMES = 12;

const address = await serve(await buildPage('start'));
const browser = await chromium.launch(launchOptions(recordedBrowser()));

try {
  await animateSandbox();
  await sandbox();
  await readingLayout();
  await lectureLayout();
} finally {
  await browser.close();
}
process.exit();

/**
 * Opens the page with a stopped clock, so that the pictures do not depend on the machine's speed.
 * @param {string} hash
 */
async function open(hash) {
  const page = await browser.newPage({
    viewport: { width: 1280, height: 720 },
    serviceWorkers: 'block',
  });
  await page.clock.install({ time: 0 });
  await page.goto(`${address}#theme=light&${hash}`);
  await page.getByRole('main').waitFor();
  await page.evaluate(() => document.fonts.ready);
  await page.clock.pauseAt(60_000);
  return page;
}

/** The log grows. Then the proposer crashes, a no-op fills its hole, and Min stands still. */
async function animateSandbox() {
  const page = await open('view=sandbox');
  /** @type {PNG[]} */
  const pictures = [];
  /** @param {number} ms */
  async function record(ms) {
    for (let time = 0; time < ms; time += FRAME_MS) {
      pictures.push(PNG.sync.read(await page.screenshot()));
      await page.clock.runFor(FRAME_MS);
    }
  }
  /** @param {import('playwright-core').Locator} locator */
  async function recordUntil(locator) {
    while (!(await locator.isVisible())) {
      if (pictures.length > MAX_FRAMES) throw new Error(`The run never showed ${locator}`);
      await record(FRAME_MS);
    }
  }
  /**
   * Points for a moment first, so that the film shows what the click will do.
   * @param {import('playwright-core').Locator} locator
   */
  async function click(locator) {
    await locator.hover({ force: true });
    await page.clock.runFor(50);
    const picture = PNG.sync.read(await page.screenshot({ animations: 'disabled' }));
    pictures.push(...Array(POINTING_FRAMES).fill(picture));
    await page.mouse.down();
    await page.mouse.up();
    await page.mouse.move(0, 0);
  }

  await click(page.getByRole('switch', { name: 'Keep sending' }));
  const log = page.getByRole('region', { name: 'Log' });
  await recordUntil(log.locator('[data-server="3"][data-seq="2"][data-state="promised"]'));
  await click(page.getByRole('button', { name: /^S1 in the timeline/ }));
  await recordUntil(log.locator('[data-server="3"][data-seq="4"][data-state="applied"]'));
  await record(2000);

  const { width = 0, height = 0 } = pictures[0] ?? {};
  const frames = pictures.map(({ data }) => ({
    data: new Uint8ClampedArray(data),
    delay: FRAME_MS,
  }));
  await writeFile(join(docs, 'sandbox.gif'), Buffer.from(await encode({ width, height, frames })));
  await page.close();
}

/** The sandbox, where the proposer of a Put has crashed and a no-op has filled the hole that it left. */
async function sandbox() {
  const page = await open('view=sandbox');
  await page.getByRole('button', { name: 'Make a hole' }).click();
  await page.clock.runFor(40_000);
  await saveStill(page, 'sandbox.png');
}

/** A lesson as a student reads it, at the moment when a majority of the cluster has voted. */
async function readingLayout() {
  const page = await open('view=stage&scenario=course/01-first-customer&slide=14');
  await saveStill(page, 'lesson.png');
}

/** A lesson as a class sees it. */
async function lectureLayout() {
  const page = await open('view=stage&scenario=course/10-takeover&slide=7');
  await page.getByRole('button', { name: 'Large slides' }).click();
  await saveStill(page, 'presentation.png');
}

/**
 * Lets the page come to rest, saves its picture and closes it.
 * @param {import('playwright-core').Page} page
 * @param {string} file
 */
async function saveStill(page, file) {
  await page.mouse.move(0, 0);
  await page.clock.runFor(3000);
  await page.screenshot({ path: join(docs, file), animations: 'disabled' });
  await page.close();
}
