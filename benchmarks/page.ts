import { sum } from 'd3-array';
import { chromium } from 'playwright-core';
import { serve } from '../bin/servePage.mjs';
import { launchOptions, recordedBrowser } from '../scripts/browser/record.ts';
import { buildPage } from '../scripts/build/build.ts';
import { measureEventCostScaling, measureHeadlessThroughput } from './model.ts';
import { measureCalibrationJob } from './page/calibration.ts';
import { measureKeepSending } from './page/keepSending.ts';
import type { CpuMs } from './page/meter.ts';
import { createPageBenchmarks } from './page/pageBenchmarks.ts';
import { type Measurement, printReport } from './report.ts';

// `npm run bench -- page`: measures the rendering cost of the built page. With a folder as a further
// argument, it measures an existing build.

/** Clerks and a stable leader under full load. */
const BUSY_SCENARIO = 'dslabs/d19-full-throughput';
const LONG = 20_000;
const ROUNDS = 3;

const median = (costs: readonly number[], part = 0.5): number =>
  costs.toSorted((a, b) => a - b)[Math.floor(part * (costs.length - 1))] ?? Number.NaN;

const mean = (costs: readonly CpuMs[]) => sum(costs) / costs.length;

/** Repeats a measurement, because other load on the machine disturbs each run differently. */
async function repeat<T>(visit: () => Promise<T>): Promise<readonly T[]> {
  const found: T[] = [];
  while (found.length < ROUNDS) found.push(await visit());
  return found;
}

async function stepping(what: string, visit: () => Promise<CpuMs>): Promise<Measurement> {
  const cost = median(await repeat(visit));
  return {
    what: `events stepped and drawn, ${what}`,
    reached: 1000 / cost,
    unit: 'a second',
  };
}

async function frames(what: string, visit: () => Promise<CpuMs[]>): Promise<Measurement[]> {
  const rounds = await repeat(visit);
  return [
    { what: `a frame, ${what}`, reached: median(rounds.map(mean)), unit: 'ms' },
    {
      what: '  the worst of a hundred',
      reached: median(rounds.map((costs) => Math.max(...costs))),
      unit: 'ms',
    },
  ];
}

async function longRun(): Promise<Measurement[]> {
  const short = await benchmarks.longRun(BUSY_SCENARIO, LONG / 20);
  const rounds = await repeat(() => benchmarks.longRun(BUSY_SCENARIO, LONG));
  const sought = rounds.flatMap((round) => round.seekCosts);
  return [
    { what: 'a step drawn after 1 000 events', reached: short.stepped, unit: 'ms' },
    {
      what: '  after 20 000',
      reached: median(rounds.map((round) => round.stepped)),
      unit: 'ms',
    },
    {
      what: 'a single step, all 20 000 events in view',
      reached: median(await benchmarks.zoomedOut(LONG)),
      unit: 'ms',
    },
    { what: '  all 200 000', reached: median(await benchmarks.zoomedOut(10 * LONG)), unit: 'ms' },
    { what: 'seek and draw among 20 000 events, p50', reached: median(sought), unit: 'ms' },
    { what: '  p95', reached: median(sought, 0.95), unit: 'ms' },
    {
      what: 'the model in the page, events',
      reached: 1000 / median(rounds.map(({ played }) => played)),
      unit: 'a second',
    },
    {
      what: 'the model alone, messages',
      reached: measureHeadlessThroughput(),
      unit: 'a second',
    },
    {
      what: 'history of 1 000 events',
      reached: median(rounds.map(({ bytes }) => bytes)) / 1000,
      unit: 'MB',
    },
  ];
}

async function firstView(): Promise<Measurement[]> {
  const rounds = await repeat(() => benchmarks.firstView());
  return [
    {
      what: 'script and style of the first view',
      reached: median(rounds.map(({ bytes }) => bytes)) / 1000,
      unit: 'kB',
    },
    {
      what: '  until something is seen',
      reached: median(rounds.map(({ paint }) => paint)),
      unit: 'ms',
    },
  ];
}

const browser = await chromium.launch(launchOptions(recordedBrowser()));
const address = await serve(process.argv[2] ?? (await buildPage()));
const benchmarks = createPageBenchmarks(browser, address);
const job = median(await repeat(() => measureCalibrationJob(browser)));
printReport(
  [
    await stepping('sandbox', benchmarks.stepInSandbox),
    await stepping('presentation', benchmarks.stepInPresentation),
    ...(await frames('sandbox at 1/10 speed', () => benchmarks.playInSandbox('opening', 0.1))),
    ...(await frames('sandbox in real time', () => benchmarks.playInSandbox(BUSY_SCENARIO, 1))),
    ...(await frames('sandbox at rest', () => benchmarks.playInSandbox('opening', 0))),
    ...(await frames('presentation, a lesson', () => benchmarks.playLesson('introduction'))),
    ...(await frames('presentation, a busy lesson', () =>
      benchmarks.playLesson('multi/stable-leader'),
    )),
    ...(await longRun()),
    ...(await measureKeepSending(browser, address)),
    ...(await firstView()),
  ],
  job,
);
console.log('');
printReport(measureEventCostScaling());
console.log(`\nThe calibration job takes ${job.toFixed(1)} ms here.`);
await browser.close();
process.exit();
