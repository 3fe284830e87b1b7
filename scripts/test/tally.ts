// Counts tests from the runners' JSON reports. A runner that crashed, or failed without a failed
// test, counts as one failure.
import { readFileSync } from 'node:fs';
import { relative } from 'node:path';
import type {
  JSONReport,
  JSONReportSpec,
  JSONReportSuite,
  JSONReportTest,
} from '@playwright/test/reporter';
import { rollups, sort, sum as sumOf } from 'd3-array';
import type { JsonTestResults } from 'vitest/node';

const COSTLIEST_FILE_COUNT = 10;

export interface Tally {
  passed: number;
  failed: number;
  skipped: number;
  /** browser tests that passed only on retry; they are not among `passed` */
  flaky: string[];
  /** a file may have several */
  costs: { file: string; ms: number }[];
}

export function tally(counts: Partial<Tally>): Tally {
  return { passed: 0, failed: 0, skipped: 0, flaky: [], costs: [], ...counts };
}

export function sum(tallies: Tally[]): Tally {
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

/** Flaky tests are named on lines above the counts, so that the last line keeps its format. */
export function formatTally({ passed, failed, skipped, flaky }: Tally): string {
  const counts = `${passed} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`;
  const names = flaky.map((name) => `FLAKY (passed only on retry, not counted): ${name}`);
  return [...names, counts].join('\n');
}

/** The files whose tests took longest, one to a line. */
export function formatCosts({ costs }: Tally): string {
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

/** Returns one failure if no test of this file ran, and otherwise an empty tally. */
export function requireFile({ costs }: Tally, file: string): Tally {
  if (costs.some((test) => test.file === file)) return tally({});
  console.error(`No test of ${file} ran.`);
  return tally({ failed: 1 });
}

/** @param tags the filter on tags. Vitest reports the other tiers as skipped. */
export function vitestTally(
  reportFile: string,
  succeeded: boolean,
  tags: Record<string, boolean> = {},
): Tally {
  return readTally<JsonTestResults>(reportFile, succeeded, (report) => {
    // A file that cannot be loaded fails without having any tests.
    const brokenFiles = report.testResults.filter(
      (file) => file.status === 'failed' && file.assertionResults.length === 0,
    );
    const otherTier = report.testResults
      .flatMap((file) => file.assertionResults)
      .filter(
        (test) =>
          test.status === 'skipped' &&
          Object.entries(tags).some(([tag, isWanted]) => test.tags.includes(tag) !== isWanted),
      );
    return tally({
      passed: report.numPassedTests,
      failed: report.numFailedTests + brokenFiles.length,
      skipped: report.numPendingTests + report.numTodoTests - otherTier.length,
      costs: report.testResults.map((file) => ({
        file: relative('.', file.name),
        ms: file.endTime - file.startTime,
      })),
    });
  });
}

export function playwrightTally(reportFile: string, succeeded: boolean): Tally {
  return readTally<JSONReport>(reportFile, succeeded, ({ stats, suites }) => {
    const tests = suites.flatMap(listBrowserTests);
    return tally({
      passed: stats.expected,
      failed: stats.unexpected,
      skipped: stats.skipped,
      flaky: tests
        .filter(({ status }) => status === 'flaky')
        .map(({ file, line, title }) => `${file}:${line} ${title}`),
      costs: tests
        .filter(({ status }) => status !== 'skipped')
        .map(({ file, results }) => ({
          file: `e2e/${file}`,
          ms: sumOf(results, ({ duration }) => duration),
        })),
    });
  });
}

function listBrowserTests({
  specs,
  suites = [],
}: JSONReportSuite): (JSONReportSpec & JSONReportTest)[] {
  const own = specs.flatMap((spec) => spec.tests.map((test) => ({ ...spec, ...test })));
  return [...own, ...suites.flatMap(listBrowserTests)];
}

function readTally<Report>(
  reportFile: string,
  succeeded: boolean,
  count: (report: Report) => Tally,
): Tally {
  try {
    const counts = count(JSON.parse(readFileSync(reportFile, 'utf8')));
    return succeeded || counts.failed > 0 ? counts : { ...counts, failed: 1 };
  } catch (error) {
    console.error(`Cannot read ${reportFile}: ${error instanceof Error ? error.message : error}`);
    return tally({ failed: 1 });
  }
}
