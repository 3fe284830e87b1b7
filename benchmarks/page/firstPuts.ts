import { mean } from 'd3-array';
import type { Browser, ViewportSize } from 'playwright-core';
import type { ComparedMetric, Pair } from '../report.ts';
import { closeFrameGate, installFrameGate } from './frameGate.ts';
import type { CpuMs } from './meter.ts';

/** Frames counted after a click, so that work put off until the next frames is included. */
const SETTLE_FRAMES = 2;
/** Enough for a transition to end. */
const TRANSITION_FRAMES = 130;
const PLAYED_FRAMES = 240;
const PHASES = 5;

const ACTIONS = {
  firstPut: 'first Put, ms',
  frame: 'frame of a playing Put, ms',
  nextPhase: 'Next phase, ms',
  transition: 'frame after Next phase, ms',
} as const;

type Costs = Record<keyof typeof ACTIONS, CpuMs>;

const getMean = (costs: readonly CpuMs[]): CpuMs => mean(costs) ?? Number.NaN;

/** One visit to the empty sandbox: a Put that plays, and another that is stepped by phase. */
async function measureVisit(
  browser: Browser,
  address: string,
  viewport: ViewportSize,
): Promise<Costs> {
  const page = await browser.newPage({ viewport, serviceWorkers: 'block' });
  await installFrameGate(page);
  await page.goto(`${address}#view=sandbox`);
  await page.getByRole('button', { name: 'Put', exact: true }).waitFor();
  await page.evaluate(() => document.fonts.ready.then(() => {}));
  const gate = await closeFrameGate(page);

  // Builds differ in their markup, so a button is found by its name and marked for the gate.
  async function press(name: string): Promise<CpuMs> {
    const button = page.getByRole('button', { name, exact: true });
    await button.evaluate((element, mark) => element.setAttribute('data-pressed', mark), name);
    const cost = await gate.press(`[data-pressed="${name}"]`);
    return (await gate.renderFrames(SETTLE_FRAMES)).reduce((sum, frame) => sum + frame, cost);
  }

  const firstPut = await press('Put');
  const frame = getMean(await gate.renderFrames(PLAYED_FRAMES));
  await press('Go to end');
  await press('Put');
  await press('Pause');
  const presses: CpuMs[] = [];
  const transitions: CpuMs[] = [];
  for (let phase = 0; phase < PHASES; phase++) {
    presses.push(await press('Next phase'));
    transitions.push(...(await gate.renderFrames(TRANSITION_FRAMES)));
  }
  await page.close();
  return { firstPut, frame, nextPhase: getMean(presses), transition: getMean(transitions) };
}

/** Visits both builds in turns. Costs are means in CPU milliseconds. */
export async function compareFirstPuts(
  browser: Browser,
  [own, other]: Pair<string>,
  viewport: ViewportSize,
  visitCount: number,
): Promise<ComparedMetric[]> {
  const visits: Pair<Costs>[] = [];
  for (let i = 0; i < visitCount; i++)
    visits.push([
      await measureVisit(browser, own, viewport),
      await measureVisit(browser, other, viewport),
    ]);
  return Object.entries(ACTIONS).map(([action, what]) => {
    const getCost = (build: 0 | 1): CpuMs =>
      getMean(visits.map((visit) => visit[build][action as keyof Costs]));
    return { what, values: [getCost(0), getCost(1)] };
  });
}
