import { formatParseError } from '#engine/scenario/format/parseError';
import { describeFaults } from '#engine/scenario/puzzle/describeFaults';
import { SOLVED_WITHOUT_FAULT } from '#engine/scenario/puzzle/findPuzzleFlaw';
import { getTimeBounds, searchPuzzle, type TimeBounds } from '#engine/scenario/puzzle/searchPuzzle';
import { createRun, type Run } from '#engine/scenario/run';
import { isPuzzle } from '#engine/scenario/runKinds';
import type { Deviation } from '#engine/scenario/sharing/deviations';
import { pluralize } from '#protocols/shared/ruleText';
import { type FlagValues, runCommand } from './command.ts';
import { readScenarioFile } from './readScenarioFile.ts';

interface SearchLine extends TimeBounds {
  readonly file: string;
  readonly verdict: 'pass' | 'fail' | 'inconclusive';
  readonly message: string;
  /** The number of faults in each of the shortest solutions, or null if no solution was found. */
  readonly fewestFaults: number | null;
  readonly maxFaults: number;
  readonly runs: number;
  readonly solutions: readonly (readonly string[])[];
}

type ResultLine = SearchLine | { file: string; verdict: 'invalid'; message: string };

const DEFAULT_FAULTS = 3;
const DEFAULT_SECONDS = 60;
/**
 * When no solution is found, the command suggests a longer time window for faults (`--within`).
 * This is how much longer, in milliseconds.
 */
const FURTHER_MS = 100;

interface SearchResult {
  /** The number of faults per run that the search was trying when it ended. */
  readonly faultCount: number;
  readonly solutions: readonly (readonly Deviation[])[];
  readonly runs: number;
  readonly isOutOfTime: boolean;
}

/**
 * Searches for the solutions of a puzzle that need the fewest faults. It tries the run without
 * faults, then all runs with one fault, and so on, until it finds solutions, passes `maxFaults` or
 * runs out of time.
 */
function findShortest(
  run: Run,
  maxFaults: number,
  bounds: TimeBounds,
  seconds: number,
): SearchResult {
  const deadline = performance.now() + seconds * 1000;
  const solutions: (readonly Deviation[])[] = [];
  let runs = 0;
  for (let faultCount = 0; ; faultCount++) {
    for (const { faults, playToHorizon } of searchPuzzle(run, faultCount, bounds)) {
      if (performance.now() >= deadline) return { faultCount, solutions, runs, isOutOfTime: true };
      if (faults.length < faultCount) continue;
      runs++;
      if (run.isGoalReached(playToHorizon())) solutions.push(faults);
    }
    if (solutions.length > 0 || faultCount === maxFaults)
      return { faultCount, solutions, runs, isOutOfTime: false };
  }
}

function judge(
  { faultCount, solutions, isOutOfTime }: SearchResult,
  par: number | undefined,
): Pick<SearchLine, 'verdict' | 'message'> {
  const faults = pluralize(faultCount, 'fault');
  const found = `${pluralize(solutions.length, 'solution')} with ${faults}`;
  if (isOutOfTime) {
    const advice = 'raise --seconds, or lower --within or --faults';
    return { verdict: 'inconclusive', message: `out of time after finding ${found}; ${advice}` };
  }
  if (solutions.length === 0)
    return { verdict: 'fail', message: `no solution with up to ${faults}` };
  if (faultCount === 0) return { verdict: 'fail', message: formatParseError(SOLVED_WITHOUT_FAULT) };
  if (par !== undefined && par !== faultCount)
    return { verdict: 'fail', message: `par is ${par}, but the search found ${found}` };
  return { verdict: 'pass', message: found };
}

function checkFile(file: string, flags: FlagValues): ResultLine {
  const scenario = readScenarioFile(file);
  if (typeof scenario === 'string') return { file, verdict: 'invalid', message: scenario };
  if (!isPuzzle(scenario))
    return {
      file,
      verdict: 'invalid',
      message: 'this is no puzzle: it has no "checklist" in "challenge"',
    };
  const par = scenario.challenge?.par;
  const { faults: maxFaults = par ?? DEFAULT_FAULTS, seconds = DEFAULT_SECONDS, within } = flags;
  // As in the page, the script goes on when a fault makes one of its steps impossible.
  const run = createRun(scenario, { lenient: true });
  const bounds = getTimeBounds(run, within);
  const result = findShortest(run, maxFaults, bounds, seconds);
  return {
    file,
    ...judge(result, par),
    fewestFaults: result.solutions.length > 0 ? result.faultCount : null,
    maxFaults,
    ...bounds,
    runs: result.runs,
    solutions: result.solutions.map((faults) => describeFaults(run, faults)),
  };
}

function formatLine(line: ResultLine): readonly string[] {
  const heading = `${line.verdict}  ${line.file}  ${line.message}`;
  if (line.verdict === 'invalid') return [heading];
  const { runs, maxFaults, withinMs, horizonMs, solutions } = line;
  const steps = solutions.flatMap((faults, index) => {
    const number = `${index + 1}.`;
    return faults.map((fault, i) => `  ${i === 0 ? number : ' '.repeat(number.length)} ${fault}`);
  });
  const bounds = `  Tried ${pluralize(runs, 'run')} with faults in the first ${withinMs} ms, and judged each at ${horizonMs} ms.`;
  const hasFoundNothing = line.verdict === 'fail' && solutions.length === 0;
  const advice = `  To search further, try --faults ${maxFaults + 1}, or --within ${withinMs + FURTHER_MS}.`;
  return [heading, bounds, ...(hasFoundNothing ? [advice] : steps)];
}

runCommand<ResultLine>({
  name: 'puzzle',
  about:
    'Tries every allowed fault in each puzzle, prints its shortest solutions and checks its par.',
  flags: {
    faults: { about: `try up to N faults (default: par, or ${DEFAULT_FAULTS})` },
    within: {
      about:
        'try faults in the first N ms (default: to 1000 ms after the script, with a leader 100)',
    },
    seconds: { about: `give up after N seconds (default: ${DEFAULT_SECONDS})`, fractions: true },
  },
  statuses: { pass: 0, fail: 1, invalid: 2, inconclusive: 3 },
  checkFile: (file, flags) => [checkFile(file, flags)],
  formatLine,
});
