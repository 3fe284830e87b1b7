// Runs tiers of the tests: `fast` (npm test), `slow` (npm run test:slow) or its `sample`.
// A failing step does not stop the later ones. The last line is the total: `N passed, N failed`.
import { rmSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { giveUp } from '../bin/giveUp.mjs';
import { isInteractive } from './browser/apt.mjs';
import { freePort } from './test/freePort.mjs';
import { captureNode, runNode, toolScript } from './test/runNode.mjs';
import { findCommitSampleNumber, parseSampleNumber } from './test/sample.mjs';
import {
  formatCosts,
  formatTally,
  playwrightTally,
  sum,
  tally,
  vitestTally,
} from './test/tally.mjs';
import { TIERS } from './test/tiers.mjs';

/** @typedef {import('./test/tally.mjs').Tally} Tally */
/** @typedef {import('./test/tiers.mjs').StaticCheck} StaticCheck */
/** @typedef {import('./test/tiers.mjs').UnitRun} UnitRun */

const FIND_BROWSER = ['scripts/ensure-browser.mjs'];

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
/** @type {Tally[]} */
const results = [];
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
  if (parts.includes('browser')) results.push(await browserTests(tier.playwright));
}

const total = sum(results);
process.exitCode = total.failed === 0 ? 0 : 1;
if (total.costs.length > 0) console.log(`\n── Costliest files\n${formatCosts(total)}`);
console.log(`\n${formatTally(total)}`);

/**
 * The options that the command line names, or the defaults if it names none.
 * @param {string[]} options
 * @param {string[]} defaults
 * @returns {string[]}
 */
function choose(options, defaults) {
  const named = options.filter((option) => words.includes(option));
  return named.length > 0 ? named : defaults;
}

/**
 * The number in `TEST_SAMPLE`, or else the commit's.
 * @returns {number}
 */
function chooseSampleNumber() {
  try {
    return parseSampleNumber() ?? findCommitSampleNumber('.');
  } catch (error) {
    return giveUp(/** @type {Error} */ (error).message, 2);
  }
}

/** On a terminal, finding a browser may ask a question, so it is awaited. Elsewhere it runs in the background. */
async function startBrowserSetUp() {
  const browser = isInteractive()
    ? { succeeded: await runNode(FIND_BROWSER), output: '' }
    : captureNode(FIND_BROWSER);
  return [browser, captureNode(['scripts/test/buildPage.mjs'])];
}

/**
 * Each check counts as one test. Its report is returned, so as not to mix with Vitest's output.
 * @param {StaticCheck[]} due
 * @returns {Promise<{ result: Tally, report: string }[]>}
 */
async function staticChecks(due) {
  const finished = [];
  for (const [title, args] of due) {
    const started = Date.now();
    const { succeeded, output } = await captureNode(args);
    const result = tally(succeeded ? { passed: 1 } : { failed: 1 });
    finished.push({ result, report: output + summarize(title, result, started) });
  }
  return finished;
}

/** @param {UnitRun} run */
function unitTests(run) {
  const report = freshReport(run.report);
  const reporters = ['--reporter=default', '--reporter=json', `--outputFile.json=${report}`];
  const filters = Object.entries(run.tags).map(
    ([tag, isWanted]) => `--tagsFilter=${isWanted ? '' : '!'}${tag}`,
  );
  const args = [toolScript('vitest', 'vitest'), 'run', ...run.args, ...filters, ...reporters];
  return step(run.title, async () => vitestTally(report, await runNode(args), run.tags));
}

/** @param {string[]} filter */
function browserTests(filter) {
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

/**
 * Removes the previous report, which would otherwise be counted if the runner crashes.
 * @param {string} runner
 */
function freshReport(runner) {
  const file = `test-results/${runner}.json`;
  rmSync(file, { force: true });
  return file;
}

/**
 * @param {string} title
 * @param {() => Promise<Tally>} run
 */
async function step(title, run) {
  console.log(`── ${title} …`);
  const started = Date.now();
  const result = await run();
  console.log(summarize(title, result, started));
  return result;
}

/**
 * @param {string} title
 * @param {Tally} result
 * @param {number} started milliseconds since 1970
 * @returns {string}
 */
function summarize(title, result, started) {
  const seconds = ((Date.now() - started) / 1000).toFixed(1);
  return `── ${title}: ${formatTally(result)}, ${seconds} s`;
}
