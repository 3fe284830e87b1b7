import { expect, test } from 'vitest';
import { toJsonLines } from '#testing/coursework/lab-checker/logLines.testkit';
import { checkFiles } from '../checkFiles.ts';

function check(output, title = 'TestA') {
  const trace = toJsonLines([
    { kind: 'cluster', cluster: 'c', peers: 3, test: title },
    { kind: 'decide', cluster: 'c', peer: 0, seq: 0, value: 'fig' },
  ]);
  const files = [trace, output.join('\n')].map((text, i) => ({
    name: `${i}.log`,
    text: `${text}\n`,
  }));
  return checkFiles(files, {}, (_, match) => match()).log.verdict;
}

const RUN = '=== RUN   TestA';
const RUN_OTHER = '=== RUN   TestB';
const FAIL = '--- FAIL: TestA (0.10s)';
const FATAL = '    a_test.go:12: peers decided differently; seq=0';
const PROGRESS = '    a_test.go:9: starting';
const TIMEOUT = 'panic: test timed out after 30s';
const PANIC = 'panic: index out of range [recovered]';

test.each([
  ['with -v', [RUN, PROGRESS, FATAL, FAIL], FATAL],
  ['without -v', [FAIL, FATAL, '--- FAIL: TestB (0s)', PROGRESS], FATAL],
  ['in a subtest', [RUN, `${RUN}/part`, FATAL, FAIL], FATAL],
  [
    'in parallel',
    [RUN, RUN_OTHER, '=== NAME  TestA', FATAL, '=== NAME  TestB', PROGRESS, FAIL],
    FATAL,
  ],
  ['before another test’s timeout', [RUN, FATAL, FAIL, RUN_OTHER, TIMEOUT], FATAL],
  ['by a timeout', [RUN, PROGRESS, TIMEOUT, '\trunning tests:', '\t\tTestA (30s)'], TIMEOUT],
  ['by a timeout without -v', [TIMEOUT, '\trunning tests:', '\t\tTestA (30s)'], TIMEOUT],
  ['by a panic', [RUN, FAIL, PANIC], PANIC],
])('a failure %s is quoted, and counts as understood', (_, output, message) => {
  const { runs, readSummary } = check(output);
  expect(runs[0]).toMatchObject({ verdict: 'ok', testFailure: message.trim(), notes: [] });
  expect(readSummary).not.toContain('not understood');
});

test('a DSLabs test’s exception is quoted', () => {
  const error = 'java.lang.AssertionError: Clients got wrong results';
  const output = ['TEST 2: One client [RUN] (5pts)', error, '...FAIL (1.0s)'];
  expect(check(output, 'test02Basic').runs[0].testFailure).toBe(error);
});

test.each([
  ['passes', [RUN, PROGRESS, '--- PASS: TestA (0s)']],
  ['fails without a message', [RUN, FAIL]],
])('a test that %s does not get another’s reason', (_, output) => {
  expect(check([...output, RUN_OTHER, TIMEOUT]).runs[0].testFailure).toBeNull();
});
