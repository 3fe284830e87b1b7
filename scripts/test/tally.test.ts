import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import {
  formatCosts,
  formatTally,
  playwrightTally,
  requireFile,
  sum,
  tally,
  vitestTally,
} from './tally.ts';

function reportFile(report) {
  const folder = mkdtempSync(join(tmpdir(), 'paxoscope-tally-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'report.json'), JSON.stringify(report));
  return join(folder, 'report.json');
}

const vitestReport = (...statuses) => {
  const count = (status) => statuses.filter((it) => it === status).length;
  return reportFile({
    numPassedTests: count('passed'),
    numFailedTests: count('failed'),
    numPendingTests: count('skipped'),
    numTodoTests: 0,
    testResults: [
      {
        name: 'a.test.ts',
        startTime: 500,
        endTime: 2000,
        assertionResults: statuses.map((status) => ({ status, tags: [] })),
      },
    ],
  });
};

test('the total mentions skipped tests only if there are any', () => {
  const unit = vitestTally(vitestReport('passed', 'failed', 'skipped'), false);
  expect(formatTally(sum([unit, tally({ passed: 2 })]))).toBe('3 passed, 1 failed, 1 skipped');
  expect(formatTally(tally({ passed: 2 }))).toBe('2 passed, 0 failed');
});

test('tests of the other tier do not count as skipped', () => {
  const report = vitestReport('passed', 'skipped', 'skipped');
  expect(vitestTally(report, true, { slow: true, soak: false }).skipped).toBe(0);
  expect(vitestTally(report, true, { slow: false }).skipped).toBe(2);
});

test('a runner that fails without a failed test counts as one failure', () => {
  expect(formatTally(vitestTally(vitestReport('passed'), false))).toBe('1 passed, 1 failed');
});

test('a test that passed only on retry is named, and neither passed nor failed', () => {
  const spec = (title, status) => ({
    title,
    file: 'a.spec.ts',
    line: 7,
    tests: [{ status, results: [] }],
  });
  const report = reportFile({
    stats: { expected: 1, unexpected: 0, skipped: 0, flaky: 1 },
    suites: [
      { specs: [spec('steady', 'expected')], suites: [{ specs: [spec('shaky', 'flaky')] }] },
    ],
  });
  expect(formatTally(playwrightTally(report, true)).split('\n')).toEqual([
    expect.stringMatching(/^FLAKY .*a\.spec\.ts:7 shaky$/),
    '1 passed, 0 failed',
  ]);
});

test('the ten costliest files are listed, each with the sum of its runs and retries', () => {
  const unit = vitestTally(vitestReport('passed'), true);
  const tests = [{ results: [{ duration: 3000 }, { duration: 1000 }] }];
  const report = reportFile({ stats: {}, suites: [{ specs: [{ file: 'a.spec.ts', tests }] }] });
  const cheap = tally({ costs: [...'bcdefghijk'].map((file) => ({ file, ms: 1 })) });
  const lines = formatCosts(sum([cheap, unit, unit, playwrightTally(report, true)])).split('\n');
  expect(lines.slice(0, 2)).toEqual(['    4.0 s  e2e/a.spec.ts', '    3.0 s  a.test.ts']);
  expect(lines).toHaveLength(10);
});

test.each([
  ['expected', 0],
  ['skipped', 1],
  [undefined, 1],
])('a required file whose test is %s adds %d failures', (status, failed) => {
  vi.spyOn(console, 'error').mockImplementation(() => {});
  const specs = status ? [{ file: 'a.spec.ts', tests: [{ status, results: [] }] }] : [];
  const ran = playwrightTally(reportFile({ stats: {}, suites: [{ specs }] }), true);
  expect(requireFile(ran, 'e2e/a.spec.ts').failed).toBe(failed);
});
