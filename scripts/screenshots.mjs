// `npm run screenshots`: takes the README's screenshots of the built page.
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { chromium } from 'playwright-core';
import { serve } from '../bin/servePage.mjs';
import { launchOptions, recordedBrowser } from './browser/record.mjs';
import { buildPage } from './build/build.mjs';

const root = fileURLToPath(new URL('..', import.meta.url));
const docs = join(root, 'docs');

/** The event of the opening scenario at which a value is chosen but no server knows it yet. */
const OPENING_EVENT = 174;

const address = await serve(await buildPage());
const browser = await chromium.launch(launchOptions(recordedBrowser()));

try {
  await presentation();
  await opening();
  await takeover();
  await bugLab();
} finally {
  await browser.close();
}
process.exit();

/** @param {string} hash @param {{ width: number, height: number }} [viewport] */
async function open(hash, viewport = { width: 1280, height: 720 }) {
  const page = await browser.newPage({ viewport, reducedMotion: 'reduce' });
  await page.goto(`${address}#paused&theme=light&${hash}`);
  await page.getByRole('button', { name: 'Step', exact: true }).waitFor();
  await page.evaluate(() => document.fonts.ready);
  return page;
}

/** A majority has accepted a value, and no server knows that it is chosen. */
async function presentation() {
  const page = await browser.newPage({
    viewport: { width: 1280, height: 720 },
    reducedMotion: 'reduce',
  });
  await page.goto(`${address}#theme=light&view=stage&scenario=introduction`);
  await page.getByRole('button', { name: 'Slide 4', exact: true }).click();
  await page.getByText('is chosen').waitFor();
  await page.evaluate(() => document.fonts.ready);
  await page.screenshot({ path: join(docs, 'stage.png') });
  await page.close();
}

async function opening() {
  const page = await open('scenario=opening');
  await page.getByRole('button', { name: 'Go to end' }).click();
  const position = page.getByRole('slider', { name: 'Position' });
  // Seeking is spread over several frames.
  await page.waitForFunction(
    ([slider, event]) => Number(slider?.getAttribute('max')) > event,
    /** @type {const} */ ([await position.elementHandle(), OPENING_EVENT]),
  );
  await position.fill(String(OPENING_EVENT));
  await page.screenshot({ path: join(docs, 'opening.png') });
  await page.close();
}

/** A new leader has decided a later slot before an earlier one, which leaves a hole to fill. */
async function takeover() {
  const page = await open('scenario=multi/hole-takeover');
  for (let slide = 1; slide < 8; slide++)
    await page.getByRole('button', { name: 'Next slide' }).click();
  await page.getByText('Slide 8 of').waitFor();
  await page.screenshot({ path: join(docs, 'hole-takeover.png') });
  await page.close();
}

/** Two values are chosen. Shows the proof, with its servers, messages and votes highlighted. */
async function bugLab() {
  const page = await open('scenario=bugs/keep-own-value', { width: 1440, height: 900 });
  await page.getByRole('button', { name: 'Go to end' }).click();
  await page.getByText('Slide 4 of').waitFor();
  const proof = page.getByRole('button', { name: 'Proof', exact: true }).first();
  await proof.click();
  // The proof appears below its button.
  await proof.evaluate((button) => button.scrollIntoView({ block: 'start' }));
  await page.screenshot({ path: join(docs, 'bug-lab.png') });
  await page.close();
}
