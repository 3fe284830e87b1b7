// `npm run bench -- slides [DIST]`: what saving and printing a deck cost.

import { max } from 'd3-array';
import { chromium, type Locator, type Page } from 'playwright-core';
import { serve } from '../bin/servePage.mjs';
import { launchOptions, recordedBrowser } from '../scripts/browser/record.ts';
import { buildPage } from '../scripts/build/build.ts';
import { type CpuMs, createPageMeter } from './page/meter.ts';
import { printTable, show } from './report.ts';

/** The longest of the bundled playlists. */
const PLAYLIST = '#view=stage&playlist=stable-leader-2';
/** A request has seven slides. More than 500 would need a range. */
const REQUEST_COUNTS = [7, 70];

const browser = await chromium.launch(launchOptions(recordedBrowser()));
const address = await serve(process.argv[2] ?? (await buildPage()));

const findButton = (page: Page, name: string | RegExp): Locator =>
  page.getByRole('button', { name, exact: true });

async function open(hash: string): Promise<Page> {
  const page = await browser.newPage({ serviceWorkers: 'block', reducedMotion: 'reduce' });
  page.setDefaultTimeout(20 * 60_000);
  await page.addInitScript('window.print = () => console.log("printed")');
  await page.goto(address + hash);
  return page;
}

async function openRun(requestCount: number): Promise<Page> {
  const script = Array.from({ length: requestCount }, (_, i) => ({
    call: { clerk: 'C1', op: 'put', key: 'a', value: `v${i}`, wait: 1000 },
  }));
  const cluster = { protocol: 'basic', edition: 3, peers: 3, clerks: 1 };
  const file = JSON.stringify({ format: 'paxoscope/1', title: 'Many', cluster, script });
  const page = await open('#view=sandbox');
  await findButton(page, 'Search').click();
  const chooser = page.waitForEvent('filechooser');
  await findButton(page, /Open a file/).click();
  await (await chooser).setFiles({
    name: 'many.json',
    mimeType: 'application/json',
    buffer: Buffer.from(file),
  });
  await page.locator('.app', { hasText: 'Many' }).waitFor();
  return page;
}

/** Each takes a page in which Share is open, and resolves when the slides have left it. */
const TASKS: Readonly<Record<string, (page: Page) => Promise<unknown>>> = {
  'Save slides': (page) =>
    Promise.all([page.waitForEvent('download'), findButton(page, 'Save slides').click()]),
  async 'Print a PDF'(page) {
    await findButton(page, 'Print a PDF…').click();
    const printed = page.waitForEvent('console', (message) => message.text() === 'printed');
    await findButton(page, 'Print').click();
    await printed;
  },
};

interface TraceEvent {
  readonly name: string;
  readonly tid: number;
  readonly tdur?: number;
  readonly args: { readonly name?: string };
}

async function measureLongestTask(page: Page, work: () => Promise<unknown>): Promise<CpuMs> {
  await browser.startTracing(page, { categories: ['toplevel'] });
  await work();
  const events: readonly TraceEvent[] = JSON.parse(String(await browser.stopTracing())).traceEvents;
  const mainThreads = events.filter(({ args }) => args.name === 'CrRendererMain');
  const tasks = events.filter(({ tid }) => mainThreads.some((thread) => thread.tid === tid));
  return (max(tasks, ({ tdur }) => tdur) ?? Number.NaN) / 1000;
}

/** The heap, its buffers and the DOM, after garbage collection. */
async function measureBytes(page: Page): Promise<number> {
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('HeapProfiler.collectGarbage');
  const heap = await devtools.send('Runtime.getHeapUsage');
  return heap.usedSize + heap.backingStorageSize + heap.embedderHeapUsedSize;
}

function isNearEnd(): boolean {
  const text = document.querySelector('dialog')?.textContent ?? '';
  const [, drawn, total] = /Drawing slide (\d+) of (\d+)/.exec(text) ?? [];
  return Number(total) - Number(drawn) < 5;
}

const rows: string[][] = [];
for (const [name, task] of Object.entries(TASKS)) {
  const lecture = await open(PLAYLIST);
  await findButton(lecture, 'Share').click();
  const longest = await measureLongestTask(lecture, () => task(lecture));
  console.log(`${name}, a playlist: the longest task takes ${show(longest)} ms`);
  await lecture.close();
  for (const requestCount of REQUEST_COUNTS) {
    const page = await openRun(requestCount);
    await findButton(page, 'Share').click();
    const meter = await createPageMeter(page);
    // Memory is highest near the end. Collecting garbage any earlier would add to the time.
    const nearEnd = page.waitForFunction(isNearEnd, null, { polling: 50 });
    const [cost, bytes] = await Promise.all([
      meter.cost(() => task(page)),
      nearEnd.then(() => measureBytes(page)),
    ]);
    rows.push([name, String(requestCount), show(cost / 1000), show(bytes / 1e6)]);
    await page.close();
  }
}
printTable(['', 'requests', 'CPU time, s', 'peak memory, MB'], rows);
await browser.close();
process.exit();
