// Counts tests from the runners' JSON reports. A runner that crashed, or failed without a failed
// test, counts as one failure.
import { readFileSync } from 'node:fs';

/**
 * @typedef {object} Tally
 * @property {number} passed
 * @property {number} failed
 * @property {number} skipped
 * @property {string[]} flaky browser tests that passed only on retry; they are not among `passed`
 */

/**
 * @param {Partial<Tally>} counts
 * @returns {Tally}
 */
export function tally(counts) {
  return { passed: 0, failed: 0, skipped: 0, flaky: [], ...counts };
}

/** @param {Tally[]} tallies */
export function sum(tallies) {
  return tallies.reduce(
    (a, b) => ({
      passed: a.passed + b.passed,
      failed: a.failed + b.failed,
      skipped: a.skipped + b.skipped,
      flaky: [...a.flaky, ...b.flaky],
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
 * @param {string} reportFile
 * @param {boolean} succeeded
 * @param {boolean} [slow] the filter on the tag `slow`. Vitest reports the other tier as skipped.
 */
export function vitestTally(reportFile, succeeded, slow) {
  return readTally(reportFile, succeeded, (report) => {
    // A file that cannot be loaded fails without having any tests.
    const brokenFiles = report.testResults.filter(
      (/** @type {any} */ file) => file.status === 'failed' && file.assertionResults.length === 0,
    );
    const otherTier = report.testResults
      .flatMap((/** @type {any} */ file) => file.assertionResults)
      .filter(
        (/** @type {any} */ test) =>
          test.status === 'skipped' && slow !== undefined && test.tags.includes('slow') !== slow,
      );
    return tally({
      passed: report.numPassedTests,
      failed: report.numFailedTests + brokenFiles.length,
      skipped: report.numPendingTests + report.numTodoTests - otherTier.length,
    });
  });
}

/**
 * @param {string} reportFile
 * @param {boolean} succeeded
 */
export function playwrightTally(reportFile, succeeded) {
  return readTally(reportFile, succeeded, ({ stats, suites }) =>
    tally({
      passed: stats.expected,
      failed: stats.unexpected,
      skipped: stats.skipped,
      flaky: suites.flatMap(flakyTests),
    }),
  );
}

/**
 * @param {any} suite
 * @returns {string[]}
 */
function flakyTests({ specs = [], suites = [] }) {
  const own = specs
    .filter((/** @type {any} */ spec) =>
      spec.tests.some((/** @type {any} */ test) => test.status === 'flaky'),
    )
    .map((/** @type {any} */ spec) => `${spec.file}:${spec.line} ${spec.title}`);
  return [...own, ...suites.flatMap(flakyTests)];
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
