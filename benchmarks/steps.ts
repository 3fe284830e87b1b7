import { parseArgs } from 'node:util';
import { greatest } from 'd3-array';
import { chromium } from 'playwright-core';
import { serve } from '../bin/servePage.mjs';
import { launchOptions, recordedBrowser } from '../scripts/browser/record.ts';
import { buildPage } from '../scripts/build/build.ts';
import { UNHEALTHY_RUNS } from '../src/testing/engine/unhealthyRuns.testkit.ts';
import { openRun, type StepCosts, VIEWS, type View } from './page/stepCosts.ts';
import { printTable, show } from './report.ts';

// `npm run bench -- steps`: checks that a step, a seek and a frame cost no more in a run of ten times the usual length.
//   --only PATTERN  measure only the rows whose name matches, such as "duel.*ballots"
//   --samples N     seeks in each view, with twice as many steps and four times as many frames (default 4)
//   --dist FOLDER   use this existing build instead of building the page

const ACTIONS = ['step', 'seek', 'frame'] as const;

interface Row {
  readonly name: string;
  readonly usual: StepCosts;
  readonly long: StepCosts;
}

const { values: options } = parseArgs({
  options: {
    only: { type: 'string', default: '' },
    samples: { type: 'string', default: '4' },
    dist: { type: 'string' },
  },
});
const only = RegExp(options.only);
const samples = Number(options.samples);
const address = await serve(options.dist ?? (await buildPage()));
const browser = await chromium.launch(launchOptions(recordedBrowser()));

const getBlock = ({ usual, long }: Row): StepCosts['block'] =>
  usual.block.ms > long.block.ms ? usual.block : long.block;
const describeCost = ({ usual, long }: Row, action: (typeof ACTIONS)[number]): string =>
  `${show(usual[action])} → ${show(long[action])} (${(long[action] / usual[action]).toFixed(2)})`;
const describeBlock = (row: Row): string => `${show(getBlock(row).ms)} (${getBlock(row).action})`;

function printRows(title: string, own: readonly Row[]): void {
  printTable(
    [title, ...ACTIONS, 'longest block'],
    own.map((row) => [
      row.name,
      ...ACTIONS.map((action) => describeCost(row, action)),
      describeBlock(row),
    ]),
  );
  console.log('');
}

const rows: Row[] = [];
for (const run of UNHEALTHY_RUNS)
  for (const protocol of run.protocols) {
    const getName = (view: string): string => `${run.name}, ${protocol}, ${view}`;
    const views = VIEWS.filter((view) => only.test(getName(view)));
    if (!views[0]) continue;
    const pages = await Promise.all([
      openRun(browser, address, run.play(protocol, 1)),
      openRun(browser, address, run.play(protocol, 10)),
    ]);
    // Both pages act at the same time, so that any other load on the machine affects both alike.
    const measure = (view: View, count: number): Promise<[StepCosts, StepCosts]> =>
      Promise.all([pages[0].measure(view, count), pages[1].measure(view, count)]);
    // Warms up the code, which the long run has done more than the usual one by replaying its link.
    await measure(views[0], 1);
    for (const view of views) {
      const [usual, long] = await measure(view, samples);
      rows.push({ name: getName(view), usual, long });
    }
    printRows('ms, usual → ten times the length', rows.slice(-views.length));
    for (const { page } of pages) await page.close();
  }
await browser.close();

for (const action of ACTIONS) {
  const worst = greatest(rows, ({ usual, long }) => long[action] / usual[action]);
  if (worst)
    console.log(`Worst ratio of a ${action}: ${worst.name}, ${describeCost(worst, action)}`);
}
const slowest = greatest(rows, (row) => getBlock(row).ms);
if (slowest) console.log(`Longest block: ${slowest.name}, ${describeBlock(slowest)}`);
process.exit();
