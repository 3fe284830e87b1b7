export type TestResult = 'passed' | 'failed' | 'skipped';

/**
 * A line that a test runner prints around the Paxos log, such as the start or the result of a test.
 */
export type TestOutput =
  | { readonly type: 'test'; readonly title: string; readonly runner: 'go' | 'dslabs' }
  /** The start of a part of a test, which may or may not reuse the previous part's cluster. */
  | { readonly type: 'subtest'; readonly title: string }
  /** The end of a test. `title` is null if the runner does not repeat the test's title there. */
  | { readonly type: 'test-end'; readonly title: string | null; readonly result: TestResult }
  /**
   * The test runner has failed or crashed, so the tests that are still running have failed. A crash
   * counts as a failed test even if the runner never printed the start of a test.
   */
  | { readonly type: 'runner-end'; readonly isCrash: boolean }
  | { readonly type: 'irrelevant' };

const GO_TEST = /^=== RUN\s+(\S+)$/;
const DSLABS_TEST = /^\W*(TEST \d[\d.]*:.*)$/;
/**
 * Matches the header of a part of a test. For example, the MIT lab prints "Test: Single proposer
 * ...".
 */
const SUBTEST = /^\W*(Test\b(?!s).*|Test[A-Z_\d]\w*|TEST\b.*)$/;
const GO_TEST_END = /^--- (PASS|FAIL|SKIP): ([^\s/]+)(?:\s|$)/;
const DSLABS_TEST_END = /^\s*\.\.\.(PASS|FAIL)\b/;
/**
 * Matches the first line of a crash in Go. A recovered panic is excluded, because Go then names the
 * test in a "--- FAIL" line.
 */
const GO_CRASH =
  /^(panic: (?!.*\[recovered)|fatal error: |SIG(QUIT|SEGV|ABRT): |\*\*\* Test killed|signal: \w)/;
const FAILED_RUNNER = /^(FAIL\s+\S|exit status [1-9]|Exception in thread "main")/;
/** Matches a test in the list that Go prints after "panic: test timed out". */
const GO_TIMED_OUT = /^\s+(Test[^\s/]*) \(\d[\d.hms]*s\)$/;
/**
 * Matches a line of a Go stack trace: a goroutine's header, a call with its arguments as numbers,
 * or a source location.
 */
const GO_STACK =
  /^(goroutine \d+ .*:$|created by |\s*panic[:(]|\[signal |\s+running tests:|\s+\S+\.(go|s):\d+( \+0x.*)?$|(?=\w[\w/-]*\.)[\w./*()[\]-]{1,300}\(((0x|\{|\.\.\.)[\da-fx{}.,?_ ]*)?\)$)/;
const RESULTS = { PASS: 'passed', FAIL: 'failed', SKIP: 'skipped' } as const;
const IRRELEVANT =
  /^\s*(--- |=== |[-=]{10}|\.\.\. ?(Passed|PASS|FAIL)|(PASS|FAIL|ALL PASS)\b|ok\s|exit status|(START|END) \[|Tests passed|Points:|Total time|```|\/\/|#)|\bTimer(Set|Receive)?\(-> /;

/** Parses a line that a Go or DSLabs test runner printed. Returns null for any other line. */
export function parseTestOutput(content: string): TestOutput | null {
  const line = content.trimEnd();
  const go = GO_TEST.exec(line)?.[1];
  if (go)
    return go.includes('/')
      ? { type: 'subtest', title: go }
      : { type: 'test', title: go, runner: 'go' };
  const dslabs = DSLABS_TEST.exec(line)?.[1];
  if (dslabs) return { type: 'test', title: dslabs, runner: 'dslabs' };
  const [, word, ended = null] = GO_TEST_END.exec(line) ?? DSLABS_TEST_END.exec(line) ?? [];
  if (word)
    return { type: 'test-end', title: ended, result: RESULTS[word as keyof typeof RESULTS] };
  const timedOut = GO_TIMED_OUT.exec(line)?.[1];
  if (timedOut) return { type: 'test-end', title: timedOut, result: 'failed' };
  const isCrash = GO_CRASH.test(line);
  if (isCrash || FAILED_RUNNER.test(line)) return { type: 'runner-end', isCrash };
  const title = SUBTEST.exec(line)?.[1];
  if (title) return { type: 'subtest', title };
  return IRRELEVANT.test(line) || GO_STACK.test(line) ? { type: 'irrelevant' } : null;
}

/**
 * Classifies a line of a DSLabs log that is not a message. It recognizes a test's header even if
 * other output was printed before or inside the test's number.
 */
export function parseDslabsOutput(content: string): TestOutput {
  const title = content.trim();
  if (/\[(RUN|SEARCH)\]/.test(title) && title.endsWith('pts)') && !DSLABS_TEST.test(title))
    return { type: 'test', title, runner: 'dslabs' };
  return parseTestOutput(content) ?? { type: 'irrelevant' };
}

export const isDslabsLog = (text: string): boolean => text.includes('[dslabs.framework.Node]');

/**
 * Returns the test number in a DSLabs header such as "TEST 2: …". The number is all that the header
 * has in common with the test's method name, such as `test02Basic`, which a trace writer logs.
 */
export const findAnnouncedNumber = (title: string | null): string | undefined =>
  /^TEST (\d+):/.exec(title ?? '')?.[1];

export const findMethodNumber = (title: string | null): string | undefined =>
  /^test0*(\d+)/.exec(title ?? '')?.[1];

/**
 * Whether the title is that of a DSLabs search test. Such a test explores many executions and logs
 * them all, interleaved.
 */
export const isSearchTest = (title: string | null): boolean => title?.includes('[SEARCH]') ?? false;
