import { shortenText } from '#lib/shortenText';
import { splitLines } from './logEntries.ts';
import { hasEventKey } from './messageShapes.ts';
import { parseTestOutput } from './testOutput.ts';

/** What a test runner printed about a failure. */
export interface TestFailure {
  /**
   * The title of the failed test. It is null for a crash or a timeout, which ends every test that
   * is running.
   */
  readonly title: string | null;
  readonly line: number;
  /** The failure message, or null if the test printed none. */
  readonly message: string | null;
}

/** One execution of a test. A log may contain several executions of the same test. */
interface Execution {
  hasFailed: boolean;
  last: TestFailure | null;
}

/**
 * Matches a line in which Go names the current test. Go repeats the name whenever the output
 * switches between parallel tests.
 */
const GO_TEST_NAME = /^(?:=== (?:RUN|CONT|NAME)|--- FAIL:)\s+([^\s/]+)/;
/** Matches a failure message: the output of t.Fatalf, a panic in a test, or a Java exception. */
const MESSAGE = /^(\s+[\w-]+\.go:\d+: \S|panic: |[\w.$]+(Error|Exception)(: |$))/;
const MAX_MESSAGE_LENGTH = 200;

/**
 * Finds each crash in a log, and the last message of each failed test. If a test printed a fatal
 * message, that is its last one.
 * @param offset the number of lines in the files before this one
 */
export function findTestFailures(text: string, offset: number): TestFailure[] {
  const executions: Execution[] = [];
  const byTitle = new Map<string | null, Execution>();
  let title: string | null = null;
  let line = offset;
  for (const content of splitLines(text)) {
    line++;
    if (hasEventKey(content)) continue;
    const output = parseTestOutput(content);
    title = output?.type === 'test' ? output.title : (GO_TEST_NAME.exec(content)?.[1] ?? title);
    let execution = byTitle.get(title);
    if (!execution || output?.type === 'test') {
      execution = { hasFailed: false, last: null };
      executions.push(execution);
      byTitle.set(title, execution);
    }
    // The indented list after a timeout names other tests, whose reason is that timeout.
    if (output?.type === 'test-end' && content.includes('FAIL')) {
      execution.hasFailed = true;
      execution.last ??= { title, line, message: null };
    }
    const isCrash = output?.type === 'runner-end' && output.isCrash;
    if (!isCrash && !MESSAGE.test(content.trimEnd())) continue;
    const message = shortenText(content.trim(), MAX_MESSAGE_LENGTH);
    if (isCrash) executions.push({ hasFailed: true, last: { title: null, line, message } });
    else execution.last = { title, line, message };
  }
  return executions.flatMap(({ hasFailed, last }) => (hasFailed && last ? [last] : []));
}
