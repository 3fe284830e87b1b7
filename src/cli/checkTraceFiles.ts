import { createReadStream, statSync } from 'node:fs';
import { createContext, Script } from 'node:vm';
import { checkFiles } from '#coursework/lab-checker/checkFiles';
import { InvalidInputError, type LogSource, readLogs } from '#coursework/lab-checker/input/readLog';
import { parseLineRules } from '#coursework/lab-checker/lines/lineRules';
import type { PatternGuard } from '#coursework/lab-checker/lines/patternGuard';
import { PATTERN_TIMEOUT_MS, SlowPatternError } from '#coursework/lab-checker/lines/slowPattern';
import { getAdvice } from '#coursework/lab-checker/verdict/advice';
import { getFinding } from '#coursework/lab-checker/verdict/finding';
import type { LogVerdict, RunVerdict } from '#coursework/lab-checker/verdict/verdict';
import type { CheckedRun } from '#coursework/lab-checker/verdict/verdictText';
import { describeOffence, getViolationKind } from '#coursework/lab-checker/verdict/violationKinds';
import { readText } from './readText.ts';
import { suggestCommand } from './suggestCommand.ts';

/**
 * The explanation of the main problem that the lab checker found in a run. The web app shows the
 * same texts on its result card.
 */
interface Explanation {
  /** The heading of the explanation, such as "Rule broken" or "Safety violated". */
  readonly title: string;
  readonly rule: string;
  readonly cause: string;
  readonly exception: string | null;
  readonly lesson: { readonly id: string; readonly number: number; readonly title: string } | null;
}

export type RunLine = RunVerdict &
  Omit<LogVerdict, 'verdict' | 'runs'> & { readonly explanation: Explanation | null };

interface InvalidLine {
  readonly run: null;
  readonly verdict: 'invalid';
  readonly violations: readonly [];
  readonly file: string;
  readonly message: string;
}

/**
 * One result line of the `check` command: a run's verdict, or the reason why the input is invalid.
 */
export type CheckLine = RunLine | InvalidLine;

const invalidLine = (file: string, message: string): InvalidLine => {
  return { run: null, verdict: 'invalid', violations: [], file, message };
};

interface Options {
  readonly patternsFile?: string | undefined;
  readonly acceptors?: string | undefined;
  /** Whether the log files are still being written while they are checked. */
  readonly isGrowing?: boolean;
}

/**
 * Reads the log files, combines them into one trace and checks it. Returns one result for each run
 * in the trace, or a single `invalid` result if the input cannot be checked.
 */
export async function checkTraceFiles(
  paths: readonly string[],
  { patternsFile, acceptors, isGrowing = false }: Options = {},
): Promise<CheckLine[]> {
  const allFiles = paths.join(' ');
  try {
    const patterns = patternsFile === undefined ? null : readPatterns(patternsFile);
    const files = await readLogs(paths.map((path) => openLog(path, isGrowing)));
    const outcome = checkFiles(files, { patterns, acceptors }, createPatternGuard());
    if (outcome.type !== 'checked') {
      const advice = outcome.type === 'unrecognized' ? `; ${getPatternAdvice(patterns)}` : '';
      return [invalidLine(allFiles, outcome.reason + advice)];
    }
    const { verdict: _, runs, ...reading } = outcome.log.verdict;
    return runs.map((run, i) => ({
      ...run,
      ...reading,
      explanation: explain(outcome.log.runs[i] as CheckedRun),
    }));
  } catch (error) {
    if (error instanceof SlowPatternError) return [invalidLine(allFiles, error.message)];
    if (!(error instanceof InvalidInputError)) throw error;
    const { file, fileKind, message } = error;
    return [invalidLine(file ?? allFiles, fileKind ? suggestCommand(fileKind) : message)];
  }
}

function explain(run: CheckedRun): Explanation | null {
  const finding = getFinding(run.checkResult);
  if (!finding) return null;
  const harm = run.checkResult.violations.find((it) => getViolationKind(it) === 'outcome');
  const { rule, cause, exception, lesson } = getAdvice(run, finding);
  return {
    title: describeOffence(harm ?? finding.violation, finding.isCertain),
    rule,
    cause,
    exception,
    lesson: lesson ? { id: lesson.id, number: lesson.number, title: lesson.title } : null,
  };
}

const getPatternAdvice = (patterns: string | null): string =>
  patterns === null
    ? 'describe its lines with --patterns FILE, which the page helps you write, or log events with a trace writer such as trace.go'
    : 'the patterns match no line either';

function readPatterns(file: string): string {
  const read = readText(file);
  if (!read.ok) throw new InvalidInputError(read.reason, file);
  const { rules, problems } = parseLineRules(read.text);
  if (problems[0] !== undefined) throw new InvalidInputError(problems[0], file);
  if (rules.length === 0) throw new InvalidInputError('expected at least one pattern', file);
  return read.text;
}

function openLog(name: string, isGrowing: boolean): LogSource {
  return { name, size: getSize(name), isGrowing, read: () => createReadStream(name) };
}

/**
 * Returns the file's size in bytes, or 0 if the file cannot be examined. The error is ignored here,
 * because it is reported when the file is read.
 */
function getSize(path: string): number {
  try {
    return statSync(path).size;
  } catch {
    return 0;
  }
}

function createPatternGuard(): PatternGuard {
  const script = new Script('match()');
  const context = createContext({});
  return (pattern, match) => {
    try {
      script.runInContext(Object.assign(context, { match }), { timeout: PATTERN_TIMEOUT_MS });
    } catch (error) {
      const isTimeout = (error as NodeJS.ErrnoException).code === 'ERR_SCRIPT_EXECUTION_TIMEOUT';
      throw isTimeout ? new SlowPatternError(pattern) : error;
    }
  };
}
