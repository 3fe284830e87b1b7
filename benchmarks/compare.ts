import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { median } from 'd3-array';
import { chromium } from 'playwright-core';
import { serve } from '../bin/servePage.mjs';
import { launchOptions, recordedBrowser } from '../scripts/browser/record.ts';
import { buildPage } from '../scripts/build/build.ts';
import { decodeScenario } from '../src/engine/scenario/format/index.ts';
import { runToVerdict } from '../src/engine/scenario/verdict.ts';
import { comparePlayback } from './page/comparison.ts';
import { compareFirstPuts } from './page/firstPuts.ts';
import { compareFirstSteps } from './page/firstSteps.ts';
import { measureLateFrames } from './page/lateFrames.ts';
import { openPlaybackDriver } from './page/playbackDriver.ts';
import { type ComparedMetric, printComparison } from './report.ts';

const USAGE = `Usage: npm run bench -- compare OTHER_DIST [--dist FOLDER] [--samples N] [--same-view] [--details] [--only PART]

Compares this build's sandbox with the #view=bench layout of the build in OTHER_DIST, and their lessons' transitions.
  --dist FOLDER  use this existing build instead of building the page
  --samples N    measurements of each action (default 20)
  --same-view    compare with the other build's #view=sandbox, which draws less than #view=bench
  --details      open this build with #view=bench too
  --only PART    compare only one part:
                   steps     the first steps of a Put, a contest, a takeover and a catch-up
                   put       a Put and Next phase in the empty sandbox
                   playback  steps, seeks and frames in the second half of four runs
                   lessons   the lessons' transitions`;

const PARTS = ['steps', 'put', 'playback', 'lessons'];

const CLERKS = ['C1', 'C2', 'C3'];
const CALLS_PER_CLERK = 170;

/** About 10,000 events: five servers, a stable leader and three busy clerks. */
const LONG_SCENARIO = JSON.stringify({
  format: 'paxoscope/1',
  title: 'Long run',
  cluster: { protocol: 'multi', edition: 2, peers: 5, clerks: CLERKS.length },
  script: [
    ...CLERKS.map((clerk) => ({
      repeat: {
        times: CALLS_PER_CLERK,
        as: 'i',
        script: [{ call: { clerk, op: 'put', key: clerk, value: '$i' } }],
      },
    })),
    {
      until: {
        when: { all: CLERKS.map((clerk) => ({ waiting: { clerk, value: false } })) },
        within: 600_000,
      },
    },
  ],
});

/** Three proposers compete for one instance on five servers, over a slow and uneven network. */
const DUEL_SCENARIO = JSON.stringify({
  format: 'paxoscope/1',
  title: 'Duel',
  cluster: { protocol: 'basic', edition: 3, peers: 5, network: { delay: [20, 120] } },
  script: [
    ...['S1', 'S3', 'S5'].map((peer) => ({ start: { peer, seq: 0, value: peer.toLowerCase() } })),
    { run: 5000 },
  ],
});

const OPENING = readFileSync(new URL('../public/scenarios/opening.json', import.meta.url), 'utf8');
const DESKTOP = { width: 1366, height: 900 };
const LAPTOP = { width: 1366, height: 650 };
const PHONE = { width: 412, height: 823 };

/** Each build opens its own `opening`, because an older build may not know the keys of this one's. */
const RUNS = [
  ['opening', null, DESKTOP],
  ['long run', LONG_SCENARIO, DESKTOP],
  ['duel', DUEL_SCENARIO, DESKTOP],
  ['opening on a phone', null, PHONE],
] as const;

/** The share of late frames varies too much for one visit to tell two builds apart. */
const LESSON_VISITS = 3;
/** A page has only one first Put. */
const PUT_VISITS = 5;

const LESSONS = [
  ['cluster, phone', 'course/02-two-phases', PHONE],
  ['timeline and log, phone', 'course/10-takeover-no-op', PHONE],
  ['timeline and log', 'course/10-takeover-no-op', DESKTOP],
] as const;

function fail(reason: string): never {
  console.error(`${reason}\n\n${USAGE}`);
  process.exit(2);
}

function readArguments() {
  try {
    const { values, positionals } = parseArgs({
      allowPositionals: true,
      options: {
        dist: { type: 'string' },
        samples: { type: 'string', default: '20' },
        'same-view': { type: 'boolean' },
        details: { type: 'boolean' },
        only: { type: 'string' },
      },
    });
    const [otherDist, ...extra] = positionals;
    const samples = Number(values.samples);
    if (otherDist === undefined || extra.length > 0) fail('Expected one folder to compare with.');
    if (!Number.isInteger(samples) || samples < 1) fail('--samples must be a positive integer.');
    const parts = PARTS.filter((part) => part === (values.only ?? part));
    if (parts.length === 0) fail(`There is no part called "${values.only}".`);
    for (const folder of [otherDist, values.dist ?? otherDist])
      if (!existsSync(join(folder, 'index.html'))) fail(`${folder} contains no index.html.`);
    const otherView = values['same-view'] ? 'sandbox' : 'bench';
    return {
      otherDist,
      otherView,
      ownView: values.details ? 'bench' : 'sandbox',
      ownDist: values.dist,
      samples,
      parts,
    } as const;
  } catch (error) {
    return fail((error as Error).message);
  }
}

function countEvents(scenario: string): number {
  const decoded = decodeScenario(scenario);
  if (!decoded.ok) throw new Error(decoded.reason);
  return runToVerdict(decoded.scenario).events;
}

const { otherDist, otherView, ownView, ownDist, samples, parts } = readArguments();
const ownAddress = await serve(ownDist ?? (await buildPage()));
const otherAddress = await serve(otherDist);
const browser = await chromium.launch(launchOptions(recordedBrowser()));
if (parts.includes('steps')) {
  const costs = await compareFirstSteps(browser, [ownAddress, otherAddress]);
  printComparison('first steps, ms', costs);
}
if (parts.includes('put')) {
  const costs = await compareFirstPuts(browser, [ownAddress, otherAddress], LAPTOP, PUT_VISITS);
  printComparison('empty sandbox', costs);
}
for (const [name, scenario, viewport] of parts.includes('playback') ? RUNS : []) {
  const length = countEvents(scenario ?? OPENING);
  const pages = await Promise.all([
    openPlaybackDriver(browser, {
      address: ownAddress,
      view: ownView,
      viewport,
      scenario,
      length,
    }),
    openPlaybackDriver(browser, {
      address: otherAddress,
      view: otherView,
      viewport,
      scenario,
      length,
    }),
  ]);
  printComparison(`${name}, ${length} events`, await comparePlayback(pages, length, samples));
  for (const page of pages) await page.close();
}
const lateFrames: ComparedMetric[] = [];
for (const [what, id, viewport] of parts.includes('lessons') ? LESSONS : []) {
  const measure = (address: string) => measureLateFrames(browser, address, id, viewport);
  const visits: [number, number][] = [];
  for (let i = 0; i < LESSON_VISITS; i++)
    visits.push([await measure(ownAddress), await measure(otherAddress)]);
  const getMedian = (build: 0 | 1): number => median(visits, (visit) => visit[build]) ?? Number.NaN;
  lateFrames.push({ what, values: [getMedian(0), getMedian(1)] });
}
if (lateFrames.length > 0)
  printComparison('late transition frames at 4× throttling, %', lateFrames);
await browser.close();
process.exit();
