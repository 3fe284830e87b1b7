// Counts tests from the runners' JSON reports. A runner that crashed, or failed without a failed
// test, counts as one failure.
import { readFileSync } from 'node:fs';
import { relative } from 'node:path';
import { rollups, sort, sum as sumOf } from 'd3-array';

const COSTLIEST_FILE_COUNT = 10;

/**
 * @typedef {object} Tally
 * @property {number} passed
 * @property {number} failed
 * @property {number} skipped
 * @property {string[]} flaky browser tests that passed only on retry; they are not among `passed`
 * @property {{ file: string, ms: number }[]} costs a file may have several
 */

/**
 * @param {Partial<Tally>} counts
 * @returns {Tally}
 */
export function tally(counts) {
  return { passed: 0, failed: 0, skipped: 0, flaky: [], costs: [], ...counts };
}

/** @param {Tally[]} tallies */
export function sum(tallies) {
  return tallies.reduce(
    (a, b) => ({
      passed: a.passed + b.passed,
      failed: a.failed + b.failed,
      skipped: a.skipped + b.skipped,
      flaky: [...a.flaky, ...b.flaky],
      costs: [...a.costs, ...b.costs],
    }),
    tally({}),
  );
}

/**
 * Flaky tests are named on lines above the counts, so that the last line keeps its format.
 * @param {Tally} counts
 */
export function formatTally({ passed, failed, skipped, flaky }) {
  const counts = `${passed} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`;
  const names = flaky.map((name) => `FLAKY (passed only on retry, not counted): ${name}`);
  return [...names, counts].join('\n');
}

/**
 * The files whose tests took longest, one to a line.
 * @param {Tally} counts
 * @returns {string}
 */
export function formatCosts({ costs }) {
  const files = rollups(
    costs,
    (tests) => sumOf(tests, ({ ms }) => ms),
    ({ file }) => file,
  );
  return sort(files, ([, ms]) => -ms)
    .slice(0, COSTLIEST_FILE_COUNT)
    .map(([file, ms]) => `${(ms / 1000).toFixed(1).padStart(7)} s  ${file}`)
    .join('\n');
}

/**
 * @param {string} reportFile
 * @param {boolean} succeeded
 * @param {Record<string, boolean>} [tags] the filter on tags. Vitest reports the other tiers as skipped.
 */
export function vitestTally(reportFile, succeeded, tags = {}) {
  return readTally(reportFile, succeeded, (report) => {
    // A file that cannot be loaded fails without having any tests.
    const brokenFiles = report.testResults.filter(
      (/** @type {any} */ file) => file.status === 'failed' && file.assertionResults.length === 0,
    );
    const otherTier = report.testResults
      .flatMap((/** @type {any} */ file) => file.assertionResults)
      .filter(
        (/** @type {any} */ test) =>
          test.status === 'skipped' &&
          Object.entries(tags).some(([tag, isWanted]) => test.tags.includes(tag) !== isWanted),
      );
    return tally({
      passed: report.numPassedTests,
      failed: report.numFailedTests + brokenFiles.length,
      skipped: report.numPendingTests + report.numTodoTests - otherTier.length,
      costs: report.testResults.map((/** @type {any} */ file) => ({
        file: relative('.', file.name),
        ms: file.endTime - file.startTime,
      })),
    });
  });
}

/**
 * @param {string} reportFile
 * @param {boolean} succeeded
 */
export function playwrightTally(reportFile, succeeded) {
  return readTally(reportFile, succeeded, ({ stats, suites }) => {
    const tests = listBrowserTests({ suites });
    return tally({
      passed: stats.expected,
      failed: stats.unexpected,
      skipped: stats.skipped,
      flaky: tests
        .filter(({ status }) => status === 'flaky')
        .map(({ file, line, title }) => `${file}:${line} ${title}`),
      costs: tests.map(({ file, results }) => ({
        file: `e2e/${file}`,
        ms: sumOf(results, ({ duration }) => duration),
      })),
    });
  });
}

/**
 * @param {any} suite
 * @returns {{ file: string, line: number, title: string, status: string, results: { duration: number }[] }[]}
 */
function listBrowserTests({ specs = [], suites = [] }) {
  const own = specs.flatMap((/** @type {any} */ spec) =>
    spec.tests.map((/** @type {any} */ test) => ({ ...spec, ...test })),
  );
  return [...own, ...suites.flatMap(listBrowserTests)];
}

/**
 * @param {string} reportFile
 * @param {boolean} succeeded
 * @param {(report: any) => Tally} count
 * @returns {Tally}
 */
function readTally(reportFile, succeeded, count) {
  try {
    const counts = count(JSON.parse(readFileSync(reportFile, 'utf8')));
    return succeeded || counts.failed > 0 ? counts : { ...counts, failed: 1 };
  } catch (error) {
    console.error(`Cannot read ${reportFile}: ${error instanceof Error ? error.message : error}`);
    return tally({ failed: 1 });
  }
}
