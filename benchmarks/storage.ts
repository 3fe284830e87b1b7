// `npm run bench -- storage [DIST...]`: what saving an action and opening Recent runs cost beside many stored runs.

import { median, range } from 'd3-array';
import { chromium, type Page } from 'playwright-core';
import { serve } from '../bin/servePage.mjs';
import { launchOptions, recordedBrowser } from '../scripts/browser/record.ts';
import { buildPage } from '../scripts/build/build.ts';
import { createPageMeter } from './page/meter.ts';
import { printTable, show } from './report.ts';

const RUN_COUNTS = [200, 1000];
const ROUNDS = 7;
/** Longer than the page waits before it saves what follows an action. */
const IDLE_MS = 1200;

const browser = await chromium.launch(launchOptions(recordedBrowser()));
const builds = process.argv.length > 2 ? process.argv.slice(2) : [await buildPage()];

const press = (page: Page, name: string): Promise<void> =>
  page
    .locator(`button[aria-label="${name}"], button:text-is("${name}")`)
    .first()
    .dispatchEvent('click');

/** Stores older copies of the only run. */
function copyRun(count: number): void {
  const key = Object.keys(localStorage).find((one) => one.startsWith('paxoscope.run.')) ?? '';
  const run = JSON.parse(localStorage.getItem(key) ?? '');
  for (let i = 1; i < count; i++)
    localStorage.setItem(
      `${key}-${i}`,
      JSON.stringify({ ...run, editedAt: run.editedAt - i * 1000 }),
    );
}

async function measure(address: string, runCount: number): Promise<readonly number[]> {
  const page = await browser.newPage({
    serviceWorkers: 'block',
    reducedMotion: 'reduce',
    viewport: { width: 1366, height: 900 },
  });
  await page.goto(`${address}#view=sandbox`);
  await press(page, 'Crash server S2');
  await page.evaluate(copyRun, runCount);
  const meter = await createPageMeter(page);
  const [actions, lists]: [number[], number[]] = [[], []];
  for (const round of range(ROUNDS)) {
    actions.push(
      await meter.cost(async () => {
        await press(page, `${round % 2 === 0 ? 'Crash' : 'Restart'} server S3`);
        await page.waitForTimeout(IDLE_MS);
      }),
    );
    await page.getByRole('button', { name: 'More', exact: true }).click();
    const item = await page.getByRole('menuitem', { name: 'Recent runs…' }).elementHandle();
    lists.push(
      await meter.cost(async () => {
        await item?.click();
        await page.locator('dialog li').first().waitFor();
      }),
    );
    await page.keyboard.press('Escape');
  }
  await page.close();
  return [actions, lists].map((costs) => median(costs) ?? 0);
}

const rows: string[][] = [];
for (const build of builds) {
  const address = await serve(build);
  for (const runCount of RUN_COUNTS)
    rows.push([build, String(runCount), ...(await measure(address, runCount)).map(show)]);
}
printTable(['build', 'stored runs', 'an action with its save, ms', 'opening the list, ms'], rows);
await browser.close();
process.exit();
