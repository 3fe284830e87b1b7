import { chromium } from 'playwright-core';
import { serve } from '../bin/servePage.mjs';
import { launchOptions, recordedBrowser } from '../scripts/browser/record.mjs';
import { buildPage } from '../scripts/build/build.mjs';
import { curve, modelAlone } from './model';
import { fixedJob } from './page/fixedJob';
import type { Cost } from './page/meter';
import { visitsTo } from './page/visits';
import { type Line, report } from './report';

// `npm run bench`: what the built page costs where one looks at it. docs/speed.md explains the table. `npm run bench -- FOLDER`
// measures a page that is built already.

/** Servers that never rest: clerks and a stable leader under full load. */
const BUSY = 'dslabs/d19-full-throughput';
const LONG = 20_000;
const ROUNDS = 3;

const median = (costs: readonly number[], part = 0.5): number =>
  costs.toSorted((a, b) => a - b)[Math.floor(part * (costs.length - 1))] ?? Number.NaN;

const mean = (costs: readonly Cost[]) => costs.reduce((all, one) => all + one, 0) / costs.length;

/** Several visits, for what else the machine does disturbs each of them otherwise. */
async function visited<T>(visit: () => Promise<T>): Promise<readonly T[]> {
  const found: T[] = [];
  while (found.length < ROUNDS) found.push(await visit());
  return found;
}

async function stepping(what: string, target: number, visit: () => Promise<Cost>): Promise<Line> {
  const cost = median(await visited(visit));
  return {
    what: `events stepped and drawn, ${what}`,
    reached: 1000 / cost,
    unit: 'a second',
    target,
  };
}

async function frames(what: string, target: number, visit: () => Promise<Cost[]>): Promise<Line[]> {
  const rounds = await visited(visit);
  const most = { unit: 'ms', atMost: true } as const;
  return [
    { what: `a frame, ${what}`, reached: median(rounds.map(mean)), target, ...most },
    {
      what: '  the worst of a hundred',
      reached: median(rounds.map((costs) => Math.max(...costs))),
      target: 25,
      ...most,
    },
  ];
}

async function longRun(): Promise<Line[]> {
  const short = await visits.longRun(BUSY, LONG / 20);
  const rounds = await visited(() => visits.longRun(BUSY, LONG));
  const sought = rounds.flatMap((round) => round.sought);
  const most = { unit: 'ms', atMost: true } as const;
  return [
    { what: 'a step drawn after 1 000 events', reached: short.stepped, unit: 'ms' },
    {
      what: '  after 20 000',
      reached: median(rounds.map((round) => round.stepped)),
      unit: 'ms',
    },
    {
      what: 'a single step, all 20 000 events in view',
      reached: median(await visits.zoomedOut(LONG)),
      unit: 'ms',
    },
    { what: '  all 200 000', reached: median(await visits.zoomedOut(10 * LONG)), unit: 'ms' },
    { what: 'seek and draw among 20 000 events, p50', reached: median(sought), target: 4, ...most },
    { what: '  p95', reached: median(sought, 0.95), target: 16, ...most },
    {
      what: 'the model in the page, events',
      reached: 1000 / median(rounds.map(({ played }) => played)),
      unit: 'a second',
    },
    {
      what: 'the model alone, messages',
      reached: modelAlone(),
      unit: 'a second',
      target: 175_000,
    },
    {
      what: 'history of 1 000 events',
      reached: median(rounds.map(({ bytes }) => bytes)) / 1000,
      unit: 'MB',
      target: 0.1,
      atMost: true,
    },
  ];
}

async function firstView(): Promise<Line[]> {
  const rounds = await visited(() => visits.firstView());
  const most = { atMost: true } as const;
  return [
    {
      what: 'script and style of the first view',
      reached: median(rounds.map(({ bytes }) => bytes)) / 1000,
      unit: 'kB',
      target: 400,
      ...most,
    },
    {
      what: '  until something is seen',
      reached: median(rounds.map(({ paint }) => paint)),
      unit: 'ms',
      target: 300,
      ...most,
    },
  ];
}

const browser = await chromium.launch(launchOptions(recordedBrowser()));
const address = await serve(process.argv[2] ?? (await buildPage()));
const visits = visitsTo(browser, address);
const job = median(await visited(() => fixedJob(browser)));
report(
  [
    await stepping('bench', 350, visits.steppedOnBench),
    await stepping('stage', 500, visits.steppedOnStage),
    ...(await frames('bench at 1/10 speed', 5, () => visits.playedOnBench('opening', 0.1))),
    ...(await frames('bench at 20× speed', 7, () => visits.playedOnBench(BUSY, 20))),
    ...(await frames('bench at rest', 0.4, () => visits.playedOnBench('opening', 0))),
    ...(await frames('stage, a story', 3, () => visits.toldOnStage('introduction'))),
    ...(await frames('stage, a busy story', 5, () => visits.toldOnStage('multi/stable-leader'))),
    ...(await longRun()),
    ...(await firstView()),
  ],
  job,
);
console.log('');
report(curve());
console.log(`\nThe fixed job takes ${job.toFixed(1)} ms here.`);
await browser.close();
process.exit();
