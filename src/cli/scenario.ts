import { findExerciseFlaw } from '#engine/scenario/exercise/findExerciseFlaw';
import { formatParseError } from '#engine/scenario/format/parseError';
import { findPuzzleFlaw } from '#engine/scenario/puzzle/findPuzzleFlaw';
import { runToVerdict, type ScenarioVerdict } from '#engine/scenario/verdict';
import { type FlagValues, runCommand } from './command.ts';
import { readScenarioFile } from './readScenarioFile.ts';

type ResultLine =
  | ({ file: string; seed?: number } & ScenarioVerdict)
  | { file: string; verdict: 'invalid'; message: string };

function* checkFile(file: string, { seeds = 1 }: FlagValues): Generator<ResultLine> {
  const loaded = readScenarioFile(file);
  if (typeof loaded === 'string') {
    yield { file, verdict: 'invalid', message: loaded };
    return;
  }
  for (let i = 0; i < seeds; i++) {
    const seed = (loaded.cluster.seed + i) >>> 0;
    const verdict = runToVerdict({ ...loaded, cluster: { ...loaded.cluster, seed } });
    // A solution is written for the file's own seed.
    const checksChallenge = i === 0 && verdict.verdict === 'pass';
    const flaw = checksChallenge ? (findExerciseFlaw(loaded) ?? findPuzzleFlaw(loaded)) : null;
    const failure = flaw && { verdict: 'fail' as const, message: formatParseError(flaw) };
    yield { file, ...(seeds > 1 && { seed }), ...verdict, ...failure };
  }
}

function formatLine(line: ResultLine): string {
  if (line.verdict === 'invalid') return `invalid  ${line.file}  ${line.message}`;
  const seed = line.seed === undefined ? '' : `  seed ${line.seed}`;
  const step = line.step === undefined ? '' : `step ${line.step}: `;
  const where = line.verdict === 'fail' ? `  ${step}${line.message}` : '';
  return `${line.verdict}  ${line.file}${seed}  ${line.events} events, ${line.virtualMs} ms, ${line.hash}${where}`;
}

runCommand<ResultLine>({
  name: 'scenario',
  about:
    'Plays each scenario to the end of its script and checks it, including the solution and decoys of an exercise, and that a puzzle needs a fault.',
  flags: {
    seeds: { about: 'play it with N seeds: its own and the ones after it', min: 1 },
  },
  statuses: { pass: 0, fail: 1, invalid: 2 },
  checkFile,
  formatLine,
});
