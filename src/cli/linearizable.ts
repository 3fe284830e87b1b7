import { describeFailedWrite } from '#coursework/lab-checker/histories/failedWrite';
import {
  type HistoryParseResult,
  parseHistory,
} from '#coursework/lab-checker/histories/parseHistory';
import {
  checkLinearizability,
  type LinearizabilityResult,
} from '#engine/safety/linearizability/check';
import { formatHistoryOperation, quoteValue } from '#engine/safety/linearizability/format';
import type { HistoryOperation } from '#protocols/api/callHistory';
import { pluralize } from '#protocols/shared/ruleText';
import { type FlagValues, runCommand } from './command';
import { readText } from './readText';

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

/** Uses a monotonic clock. */
function secondsSince(start: bigint): number {
  return Number(process.hrtime.bigint() - start) / 1e9;
}

function load(file: string): HistoryParseResult {
  const decoded = readText(file, 'history');
  return decoded.ok ? parseHistory(decoded.text) : decoded;
}

function checkFile(file: string, seconds: number): ResultLine {
  const start = process.hrtime.bigint();
  const read = load(file);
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
  const { operations: history, failedWrites } = read;
  const isOutOfTime = () => secondsSince(start) >= seconds;
  const answer = checkLinearizability(history, { steps: Number.POSITIVE_INFINITY, isOutOfTime });
  const spent = rounded(secondsSince(start));
  return {
    file,
    verdict: answer.verdict,
    operations: history.length,
    seconds: spent,
    ...explainVerdict(answer, history, failedWrites),
  };
}

function rounded(seconds: number): number {
  return Math.round(seconds * 1000) / 1000;
}

function explainVerdict(
  answer: LinearizabilityResult,
  history: readonly HistoryOperation[],
  failedWrites: readonly HistoryOperation[] | undefined,
): { key?: string; message?: string } {
  switch (answer.verdict) {
    case 'linearizable':
      return history.length === 0 ? { message: NO_EFFECTIVE_CALLS } : {};
    case 'not linearizable': {
      const stuck = history[answer.stuck] as HistoryOperation;
      const rest = `before it ${answer.prefix.length} can be, which leave ${quoteValue(answer.holds)}`;
      const reason = `${formatHistoryOperation(stuck)}: cannot be placed; ${rest}`;
      const failed = describeFailedWrite(stuck, history, failedWrites);
      return { key: answer.key, message: failed ? `${reason}. ${failed}` : reason };
    }
    case 'unknown':
      return { key: answer.key, message: `ran out of ${answer.ranOutOf}` };
  }
}

function formatLine({ verdict, file, operations, seconds, key, message }: ResultLine): string {
  if (verdict === 'invalid') return `invalid  ${file}  ${message}`;
  const subject = key === undefined ? '' : `key ${quoteValue(key)}: `;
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
