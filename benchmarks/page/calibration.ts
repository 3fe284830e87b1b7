import type { Browser } from 'playwright-core';
import { closeFrameGate, installFrameGate } from './frameGate.ts';
import type { CpuMs } from './meter.ts';

const TIMES = 40;

/**
 * Renders a frame with 1,000 new text nodes. The work is the same on every machine and version, so
 * it serves as a baseline for other figures.
 */
export async function measureCalibrationJob(browser: Browser): Promise<CpuMs> {
  const page = await browser.newPage({ viewport: { width: 1366, height: 900 } });
  await installFrameGate(page);
  await page.goto('data:text/html,<button></button><div></div>');
  await page.evaluate(() => {
    let count = 0;
    document.querySelector('button')?.addEventListener('click', () => {
      const texts = Array.from({ length: 1000 }, () => {
        const text = document.createElement('span');
        text.textContent = ` ${++count}`;
        return text;
      });
      document.querySelector('div')?.replaceChildren(...texts);
    });
  });
  const gate = await closeFrameGate(page);
  const costs: CpuMs[] = [];
  while (costs.length < TIMES) costs.push(await gate.press('button'));
  await page.close();
  return costs.toSorted((a, b) => a - b)[TIMES / 2] ?? Number.NaN;
}
