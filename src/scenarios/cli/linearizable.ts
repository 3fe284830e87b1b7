import { type Answer, checkHistory } from '../../check/linearizability/check';
import type { Operation } from '../../check/linearizability/history';
import { operationInWords, quoted } from '../../check/linearizability/words';
import { readHistory } from '../histories/read';
import { type Numbers, runCommand } from './command';
import { readText } from './readText';

interface Line {
  readonly file: string;
  readonly verdict: Answer['verdict'] | 'invalid';
  readonly operations: number;
  readonly seconds: number;
  readonly key?: string;
  readonly message?: string;
}

const DEFAULT_SECONDS = 30;

/** Seconds that passed since `start`, by a clock that is never set back. */
function secondsSince(start: bigint): number {
  return Number(process.hrtime.bigint() - start) / 1e9;
}

function load(file: string): readonly Operation[] | string {
  const decoded = readText(file);
  if (!decoded.ok) return decoded.reason;
  const read = readHistory(decoded.text);
  return read.ok ? read.operations : read.reason;
}

function judged(file: string, seconds: number): Line {
  const start = process.hrtime.bigint();
  const history = load(file);
  if (typeof history === 'string') {
    const verdict = 'invalid';
    return {
      file,
      verdict,
      operations: 0,
      seconds: rounded(secondsSince(start)),
      message: history,
    };
  }
  const isOutOfTime = () => secondsSince(start) >= seconds;
  const answer = checkHistory(history, { steps: Number.POSITIVE_INFINITY, isOutOfTime });
  const spent = rounded(secondsSince(start));
  return {
    file,
    verdict: answer.verdict,
    operations: history.length,
    seconds: spent,
    ...why(answer, history),
  };
}

function rounded(seconds: number): number {
  return Math.round(seconds * 1000) / 1000;
}

function why(answer: Answer, history: readonly Operation[]): { key?: string; message?: string } {
  switch (answer.verdict) {
    case 'linearizable':
      return {};
    case 'not linearizable': {
      const stuck = operationInWords(history[answer.stuck] as Operation);
      const rest = `before it ${answer.prefix.length} can be, which leave ${quoted(answer.holds)}`;
      return { key: answer.key, message: `${stuck}: cannot be placed; ${rest}` };
    }
    case 'unknown':
      return { key: answer.key, message: `ran out of ${answer.ranOutOf}` };
  }
}

function inWords({ verdict, file, operations, seconds, key, message }: Line): string {
  if (verdict === 'invalid') return `invalid  ${file}  ${message}`;
  const reason = key === undefined ? '' : `  key ${quoted(key)}: ${message}`;
  return `${verdict}  ${file}  ${operations} operations, ${seconds} s${reason}`;
}

runCommand<Line>({
  name: 'linearizable',
  about: 'Judges whether the calls of each history can have happened one at a time.',
  flags: {
    seconds: { about: `time for each file; ${DEFAULT_SECONDS} unless given`, fractions: true },
  },
  statuses: { linearizable: 0, 'not linearizable': 1, invalid: 2, unknown: 3 },
  judge: (file: string, { seconds = DEFAULT_SECONDS }: Numbers) => [judged(file, seconds)],
  inWords,
});
