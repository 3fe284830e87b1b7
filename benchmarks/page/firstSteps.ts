import { mean } from 'd3-array';
import type { Browser } from 'playwright-core';
import { LECTURE_RUNS, LECTURE_STEPS } from '../../src/testing/engine/lectureRuns.testkit.ts';
import type { ComparedMetric, Pair } from '../report.ts';
import { openRun } from './stepCosts.ts';

const PROJECTOR = { width: 1280, height: 720 };
/** Each visit has new pages, because the first steps also pay for compiling the code. */
const VISITS = 3;

/**
 * Opens each of the lecture's runs in both builds, and clicks *Step* in *Messages*. The builds take
 * turns, so that a change in the machine's speed affects both. Costs are means in CPU milliseconds.
 */
export async function compareFirstSteps(
  browser: Browser,
  addresses: Pair<string>,
): Promise<ComparedMetric[]> {
  const metrics: ComparedMetric[] = [];
  for (const [what, play] of Object.entries(LECTURE_RUNS)) {
    const open = (address: string) => openRun(browser, address, play(), PROJECTOR);
    const costs: Pair<number>[] = [];
    for (let visit = 0; visit < VISITS; visit++) {
      const runs = await Promise.all([open(addresses[0]), open(addresses[1])]);
      for (const run of runs) await run.show('messages');
      for (let i = 0; i < LECTURE_STEPS; i++)
        costs.push([await runs[0].step(), await runs[1].step()]);
      for (const { hasMoved, page } of runs) {
        if (!(await hasMoved())) throw new Error(`A build did not step through the ${what}.`);
        await page.close();
      }
    }
    const getMean = (build: 0 | 1): number => mean(costs, (pair) => pair[build]) ?? Number.NaN;
    metrics.push({ what, values: [getMean(0), getMean(1)] });
  }
  return metrics;
}
