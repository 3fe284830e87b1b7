import { median } from 'd3-array';
import type { Browser } from 'playwright-core';
import { LECTURE_RUNS, LECTURE_STEPS } from '../../src/testing/engine/lectureRuns.testkit.ts';
import type { ComparedMetric, Pair } from '../report.ts';
import { openRun } from './stepCosts.ts';

const PROJECTOR = { width: 1280, height: 720 };

/**
 * Opens each of the lecture's runs in both builds in turns, and clicks *Step* in *Messages*. A cost
 * is the mean of a visit's steps in CPU milliseconds, as the median over the visits. Every visit
 * has a new page, because the first steps also pay for compiling the code.
 */
export async function compareFirstSteps(
  browser: Browser,
  addresses: Pair<string>,
  visitCount: number,
): Promise<ComparedMetric[]> {
  const metrics: ComparedMetric[] = [];
  for (const [what, play] of Object.entries(LECTURE_RUNS)) {
    const branch = play();
    async function visit(address: string): Promise<number> {
      const { page, measureSteps } = await openRun(browser, address, branch, PROJECTOR);
      const cost = await measureSteps('messages', LECTURE_STEPS);
      await page.close();
      return cost;
    }
    const visits: Pair<number>[] = [];
    for (let i = 0; i < visitCount; i++)
      visits.push([await visit(addresses[0]), await visit(addresses[1])]);
    const getMedian = (build: 0 | 1): number => median(visits, (one) => one[build]) ?? Number.NaN;
    metrics.push({ what, values: [getMedian(0), getMedian(1)] });
  }
  return metrics;
}
