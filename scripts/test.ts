// Runs tiers of the tests: `fast` (npm test), `slow` (npm run test:slow) or its `sample`.
// A failing step does not stop the later ones. The last line is the total: `N passed, N failed`.
import { rmSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { giveUp } from '../bin/giveUp.mjs';
import { isInteractive } from './browser/apt.ts';
import { findFirefox } from './browser/system.ts';
import { freePort } from './test/freePort.ts';
import { captureNode, type Outcome, runNode, toolScript } from './test/runNode.ts';
import { findCommitSampleNumber, parseSampleNumber } from './test/sample.ts';
import type { Tally } from './test/tally.ts';
import {
  formatCosts,
  formatTally,
  playwrightTally,
  requireFile,
  sum,
  tally,
  vitestTally,
} from './test/tally.ts';
import type { StaticCheck, UnitRun } from './test/tiers.ts';
import { TIERS } from './test/tiers.ts';

const FIND_BROWSER = ['scripts/ensure-browser.ts'];

/** These tests skip where Firefox is missing. Where it is installed, not running them is a failure. */
const FIREFOX_TESTS = 'e2e/browsers/firefox.slow.spec.ts';

const TIER_NAMES = Object.keys(TIERS);
const PARTS = ['checks', 'unit', 'browser'];

const words = process.argv.slice(2);
const hasUnknownWord = words.some((word) => ![...TIER_NAMES, ...PARTS].includes(word));
if (hasUnknownWord)
  giveUp(
    `usage: npm test -- [${TIER_NAMES.join('|')}]... [${PARTS.join('|')}]...\n` +
      'To run single files: npm run test:unit -- FILE, or npm run test:e2e -- FILE',
    2,
  );
const tiers = choose(TIER_NAMES, ['fast']).flatMap((name) => TIERS[name] ?? []);
const parts = choose(PARTS, PARTS);

process.chdir(fileURLToPath(new URL('..', import.meta.url)));

const sampleNumber = chooseSampleNumber();

// The build and the static checks run beside the unit tests, because none keeps every core busy.
const browserSetUp = parts.includes('browser') ? await startBrowserSetUp() : [];
const results: Tally[] = [];
for (const tier of tiers) {
  process.env.TEST_SCALE = String(tier.scale);
  process.env.TEST_SAMPLE = tier.isSampled ? String(sampleNumber) : '';
  if (tier.isSampled)
    console.log(`── Sample ${sampleNumber}; TEST_SAMPLE=${sampleNumber} repeats it`);
  const checks = staticChecks(parts.includes('checks') ? tier.checks : []);
  if (parts.includes('unit')) results.push(await unitTests(tier.vitest));
  for (const { result, report } of await checks) {
    console.log(report);
    results.push(result);
  }
  if (!parts.includes('browser')) continue;
  const browserResult = await browserTests(tier.playwright);
  results.push(browserResult);
  if (tier.includesFirefox && findFirefox())
    results.push(requireFile(browserResult, FIREFOX_TESTS));
}

const total = sum(results);
process.exitCode = total.failed === 0 ? 0 : 1;
if (total.costs.length > 0) console.log(`\n── Costliest files\n${formatCosts(total)}`);
console.log(`\n${formatTally(total)}`);

/** The options that the command line names, or the defaults if it names none. */
function choose(options: string[], defaults: string[]): string[] {
  const named = options.filter((option) => words.includes(option));
  return named.length > 0 ? named : defaults;
}

/** The number in `TEST_SAMPLE`, or else the commit's. */
function chooseSampleNumber(): number {
  try {
    return parseSampleNumber() ?? findCommitSampleNumber('.');
  } catch (error) {
    return giveUp((error as Error).message, 2);
  }
}

/** On a terminal, finding a browser may ask a question, so it is awaited. Elsewhere it runs in the background. */
async function startBrowserSetUp(): Promise<(Outcome | Promise<Outcome>)[]> {
  const browser = isInteractive()
    ? { succeeded: await runNode(FIND_BROWSER), output: '' }
    : captureNode(FIND_BROWSER);
  return [browser, captureNode(['scripts/test/buildPage.ts'])];
}

/**
 * Each check counts as one test. Its report is returned, so as not to mix with Vitest's output.
 */
async function staticChecks(due: StaticCheck[]): Promise<{ result: Tally; report: string }[]> {
  const finished = [];
  for (const [title, args] of due) {
    const started = Date.now();
    const { succeeded, output } = await captureNode(args);
    const result = tally(succeeded ? { passed: 1 } : { failed: 1 });
    finished.push({ result, report: output + summarize(title, result, started) });
  }
  return finished;
}

function unitTests(run: UnitRun): Promise<Tally> {
  const report = freshReport(run.report);
  const reporters = ['--reporter=default', '--reporter=json', `--outputFile.json=${report}`];
  const filters = Object.entries(run.tags).map(
    ([tag, isWanted]) => `--tagsFilter=${isWanted ? '' : '!'}${tag}`,
  );
  const args = [toolScript('vitest', 'vitest'), 'run', ...run.args, ...filters, ...reporters];
  return step(run.title, async () => vitestTally(report, await runNode(args), run.tags));
}

function browserTests(filter: string[]): Promise<Tally> {
  const report = freshReport('playwright');
  const args = [toolScript('@playwright/test', 'playwright'), 'test', ...filter];
  return step('End-to-end tests', async () => {
    for (const { succeeded, output } of await Promise.all(browserSetUp)) {
      process.stdout.write(output);
      if (!succeeded) return tally({ failed: 1 });
    }
    const port = process.env.E2E_PORT ?? String(await freePort());
    const env = { E2E_PORT: port, E2E_PAGE_IS_BUILT: 'true' };
    return playwrightTally(report, await runNode(args, env));
  });
}

/** Removes the previous report, which would otherwise be counted if the runner crashes. */
function freshReport(runner: string): string {
  const file = `test-results/${runner}.json`;
  rmSync(file, { force: true });
  return file;
}

async function step(title: string, run: () => Promise<Tally>): Promise<Tally> {
  console.log(`── ${title} …`);
  const started = Date.now();
  const result = await run();
  console.log(summarize(title, result, started));
  return result;
}

/** @param started milliseconds since 1970 */
function summarize(title: string, result: Tally, started: number): string {
  const seconds = ((Date.now() - started) / 1000).toFixed(1);
  return `── ${title}: ${formatTally(result)}, ${seconds} s`;
}
