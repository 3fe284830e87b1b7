// Runs the tests of one tier: `fast` (npm test), `slow` (npm run test:slow) or `all` (.ci/run).
// A failing step does not stop the later ones. The last line is the total: `N passed, N failed`.
import { rmSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { giveUp } from '../bin/giveUp.mjs';
import { isInteractive } from './browser/apt.mjs';
import { freePort } from './test/freePort.mjs';
import { captureNode, runNode, toolScript } from './test/runNode.mjs';
import { formatTally, playwrightTally, sum, tally, vitestTally } from './test/tally.mjs';
import { FOR_SHORT_TESTS } from './test/v8Flags.mjs';

/** @typedef {import('./test/tally.mjs').Tally} Tally */

/** A browser test is in the slow tier unless it has this tag. */
const FAST_TAG = '@fast';

const FIND_BROWSER = ['scripts/ensure-browser.mjs'];

const NO_SLOW_FILES = ['--exclude', '**/*.slow.test.*'];

/** @typedef {[title: string, args: string[]]} StaticCheck */

/** @type {StaticCheck[]} */
const TYPES_AND_LINT = [
  ['Types', [toolScript('typescript', 'tsc'), '-p', '.']],
  ['Lint and format', [toolScript('@biomejs/biome', 'biome'), 'check', '--error-on-warnings']],
];

/** @type {StaticCheck[]} */
const DEAD_CODE = [
  ['Dead code', [toolScript('knip', 'knip')]],
  ['Code that only tests use', [toolScript('knip', 'knip'), '--production']],
];

/**
 * One Vitest run. If `slow` is set, it selects the tests with (true) or without (false) that tag.
 * @typedef {{ title: string, files: string[], slow?: boolean }} UnitRun
 */

/** @type {Record<string, { checks: StaticCheck[], vitest: UnitRun[], playwright: string[] }>} */
const TIERS = {
  fast: {
    checks: TYPES_AND_LINT,
    vitest: [{ title: 'Unit tests', files: NO_SLOW_FILES, slow: false }],
    playwright: ['--grep', FAST_TAG],
  },
  slow: {
    checks: DEAD_CODE,
    vitest: [
      { title: 'Slow unit test files', files: ['.slow.test.'] },
      { title: 'Unit tests tagged slow', files: NO_SLOW_FILES, slow: true },
    ],
    playwright: ['--grep-invert', FAST_TAG],
  },
  all: {
    checks: [...TYPES_AND_LINT, ...DEAD_CODE],
    vitest: [{ title: 'Unit tests', files: [] }],
    playwright: [],
  },
};

const [tierName = 'fast', ...extra] = process.argv.slice(2);
const tier = TIERS[tierName];
if (tier === undefined || extra.length > 0)
  giveUp(
    'usage: node scripts/test.mjs [fast|slow|all]\n' +
      'To run single files: npm run test:unit -- FILE, or npm run test:e2e -- FILE',
    2,
  );

process.chdir(fileURLToPath(new URL('..', import.meta.url)));

// On a terminal this may ask a question, so it comes first. Elsewhere it runs in the background.
const browser = isInteractive()
  ? { succeeded: await runNode(FIND_BROWSER), output: '' }
  : captureNode(FIND_BROWSER);

// The build and the static checks run beside the unit tests, because none keeps every core busy.
const build = captureNode(['scripts/test/buildPage.mjs']);
const checks = staticChecks(tier.checks);
const results = [];
for (const run of tier.vitest) results.push(await unitTests(run));
for (const { result, report } of await checks) {
  console.log(report);
  results.push(result);
}
results.push(await browserTests(tier.playwright));

const total = sum(results);
process.exitCode = total.failed === 0 ? 0 : 1;
console.log(`\n${formatTally(total)}`);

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
function unitTests({ title, files, slow }) {
  const report = freshReport('vitest');
  const reporters = ['--reporter=default', '--reporter=json', `--outputFile.json=${report}`];
  const tags = slow === undefined ? [] : [`--tagsFilter=${slow ? 'slow' : '!slow'}`];
  const flags = slow === false ? FOR_SHORT_TESTS.map((flag) => `--execArgv=${flag}`) : [];
  const args = [toolScript('vitest', 'vitest'), 'run', ...files, ...tags, ...flags, ...reporters];
  return step(title, async () => vitestTally(report, await runNode(args), slow));
}

/** @param {string[]} filter */
function browserTests(filter) {
  const report = freshReport('playwright');
  const args = [toolScript('@playwright/test', 'playwright'), 'test', ...filter];
  return step('End-to-end tests', async () => {
    for (const { succeeded, output } of [await browser, await build]) {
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
