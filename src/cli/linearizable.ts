import { describeStuckCall } from '#coursework/lab-checker/histories/describeStuckCall';
import { type History, parseHistory } from '#coursework/lab-checker/histories/parseHistory';
import {
  checkLinearizability,
  type LinearizabilityResult,
} from '#engine/safety/linearizability/check';
import { quoteValue } from '#engine/safety/linearizability/format';
import { pluralize } from '#protocols/shared/ruleText';
import { type FlagValues, runCommand } from './command.ts';
import { readText } from './readText.ts';

interface ResultLine {
  readonly file: string;
  readonly verdict: LinearizabilityResult['verdict'] | 'invalid';
  readonly operations: number;
  readonly seconds: number;
  readonly key?: string;
  readonly message?: string;
}

const DEFAULT_SECONDS = 30;
const NO_EFFECTIVE_CALLS = 'no call took effect, so there was nothing to check';

/**
 * Returns the seconds that have passed since `start`, a reading of the monotonic clock
 * `process.hrtime.bigint()`.
 */
function secondsSince(start: bigint): number {
  return Number(process.hrtime.bigint() - start) / 1e9;
}

function checkFile(file: string, seconds: number): ResultLine {
  const start = process.hrtime.bigint();
  const decoded = readText(file, 'history');
  const read = decoded.ok ? { ...parseHistory(decoded.text), text: decoded.text } : decoded;
  if (!read.ok) {
    const verdict = 'invalid';
    return {
      file,
      verdict,
      operations: 0,
      seconds: rounded(secondsSince(start)),
      message: read.reason,
    };
  }
  const history = read.operations;
  const isOutOfTime = () => secondsSince(start) >= seconds;
  const answer = checkLinearizability(history, { steps: Number.POSITIVE_INFINITY, isOutOfTime });
  const spent = rounded(secondsSince(start));
  return {
    file,
    verdict: answer.verdict,
    operations: history.length,
    seconds: spent,
    ...explainVerdict(answer, read, read.text),
  };
}

function rounded(seconds: number): number {
  return Math.round(seconds * 1000) / 1000;
}

function explainVerdict(
  answer: LinearizabilityResult,
  history: History,
  text: string,
): { key?: string; message?: string } {
  switch (answer.verdict) {
    case 'linearizable':
      return history.operations.length === 0 ? { message: NO_EFFECTIVE_CALLS } : {};
    case 'not linearizable':
      return { key: answer.key, message: describeStuckCall(answer, history, text) };
    case 'unknown':
      return { key: answer.key, message: `ran out of ${answer.ranOutOf}` };
  }
}

function formatLine({ verdict, file, operations, seconds, key, message }: ResultLine): string {
  if (verdict === 'invalid') return `invalid  ${file}  ${message}`;
  // A history of one register has no key.
  const subject = key ? `key ${quoteValue(key)}: ` : '';
  const reason = message === undefined ? '' : `  ${subject}${message}`;
  return `${verdict}  ${file}  ${pluralize(operations, 'operation')}, ${seconds} s${reason}`;
}

runCommand<ResultLine>({
  name: 'linearizable',
  about: 'Checks whether each history of calls is linearizable.',
  flags: {
    seconds: { about: `time limit per file; ${DEFAULT_SECONDS} by default`, fractions: true },
  },
  statuses: { linearizable: 0, 'not linearizable': 1, invalid: 2, unknown: 3 },
  checkFile: (file: string, { seconds = DEFAULT_SECONDS }: FlagValues) => [
    checkFile(file, seconds),
  ],
  formatLine,
});
