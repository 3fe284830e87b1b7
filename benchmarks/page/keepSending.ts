import type { Browser, Page } from 'playwright-core';
import type { Measurement } from '../report.ts';
import { closeFrameGate, installFrameGate } from './frameGate.ts';
import { type CpuMs, createPageMeter } from './meter.ts';

/** So many requests are averaged. They are one turn of Puts, Appends and Gets. */
const SAMPLE_SIZE = 7;
/** The highest speed at which the page does all the work of the default one. */
const MEASURED_SPEED = '0.05';
const SKIPPING_SPEED = '1';

/** Without a fault, each request takes one instance. */
function countDecided(page: Page): Promise<number> {
  return page.evaluate(() => {
    const cells = [...document.querySelectorAll('[aria-label^="S1, instance"]')];
    const instances = cells.map((cell) => /(\d+), decided/.exec(cell.ariaLabel ?? '')?.[1] ?? -1);
    return Math.max(-1, ...instances.map(Number)) + 1;
  });
}

/** Compares early and late requests of Keep sending. The costs include drawing and saving. */
export async function measureKeepSending(
  browser: Browser,
  address: string,
): Promise<Measurement[]> {
  const viewport = { width: 1366, height: 650 };
  const page = await browser.newPage({ viewport, serviceWorkers: 'block' });
  await installFrameGate(page);
  await page.goto(`${address}#view=sandbox`);
  await page.getByRole('region', { name: 'Log', exact: true }).waitFor();
  const gate = await closeFrameGate(page);
  const meter = await createPageMeter(page);

  async function playUpTo(request: number, speed: string): Promise<void> {
    await page.getByRole('combobox', { name: 'Speed' }).selectOption(speed);
    while ((await countDecided(page)) < request) await gate.renderFrames(2);
  }

  async function measureUpTo(request: number): Promise<CpuMs> {
    await playUpTo(request - 3 * SAMPLE_SIZE, SKIPPING_SPEED);
    await playUpTo(request - SAMPLE_SIZE, MEASURED_SPEED);
    return (await meter.cost(() => playUpTo(request, MEASURED_SPEED))) / SAMPLE_SIZE;
  }

  await gate.press('[role="switch"]');
  const early = await measureUpTo(20);
  const late = await measureUpTo(200);
  const bytes = await meter.memory();
  await page.close();
  return [
    { what: 'the 20th request of Keep sending', reached: early, unit: 'ms' },
    { what: '  the 200th', reached: late, unit: 'ms' },
    { what: '  the heap after it', reached: bytes / 1e6, unit: 'MB' },
  ];
}
