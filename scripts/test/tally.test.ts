import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { formatTally, playwrightTally, sum, tally, vitestTally } from './tally.mjs';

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
    testResults: [{ assertionResults: statuses.map((status) => ({ status, tags: [] })) }],
  });
};

test('the total mentions skipped tests only if there are any', () => {
  const unit = vitestTally(vitestReport('passed', 'failed', 'skipped'), false);
  expect(formatTally(sum([unit, tally({ passed: 2 })]))).toBe('3 passed, 1 failed, 1 skipped');
  expect(formatTally(tally({ passed: 2 }))).toBe('2 passed, 0 failed');
});

test('tests of the other tier do not count as skipped', () => {
  const report = vitestReport('passed', 'skipped', 'skipped');
  expect(vitestTally(report, true, true).skipped).toBe(0);
  expect(vitestTally(report, true, false).skipped).toBe(2);
});

test('a runner that fails without a failed test counts as one failure', () => {
  expect(formatTally(vitestTally(vitestReport('passed'), false))).toBe('1 passed, 1 failed');
});

test('a test that passed only on retry is named, and neither passed nor failed', () => {
  const spec = (title, status) => ({ title, file: 'a.spec.ts', line: 7, tests: [{ status }] });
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
