import { existsSync } from 'node:fs';
import { formatActionCount } from '../scenario/exercise/attempt';
import { createExercise, type Exercise } from '../scenario/exercise/exercise';
import { findSetupFlaw } from '../scenario/exercise/findExerciseFlaw';
import { type Grade, gradeSubmission } from '../scenario/exercise/grade';
import { formatParseError } from '../scenario/format/parseError';
import { createRun } from '../scenario/run';
import { readCommandLine, reportUsageError } from './command';
import { escapeControls } from './escapeControls';
import { readScenarioFile } from './readScenarioFile';
import { readText } from './readText';

const COMMAND = {
  name: 'grade',
  operands: 'EXERCISE SUBMISSION…',
  about:
    'Replays the actions of each submission against the exercise file. A submission is a recording, a link in quotes, or a text file that contains a link.',
  flags: {},
  statuses: { solved: 0, 'not solved': 1, invalid: 2 },
} as const;

/** Returns the exercise, or an error message. */
function readExercise(file: string): Exercise | string {
  const scenario = readScenarioFile(file);
  if (typeof scenario === 'string') return scenario;
  const exercise = createExercise(createRun(scenario));
  if (!exercise) return 'missing "challenge": the first argument must be the exercise';
  const flaw = findSetupFlaw(exercise);
  return flaw ? formatParseError(flaw) : exercise;
}

/** A link is only decoded, never fetched. */
const isLink = (argument: string): boolean =>
  /^[a-z]+:\/\/|#.*run(=|%3D)/i.test(argument) && !existsSync(argument);

async function gradeArgument(exercise: Exercise, argument: string): Promise<Grade> {
  if (isLink(argument)) return gradeSubmission(exercise, argument);
  const read = readText(argument);
  return read.ok
    ? gradeSubmission(exercise, read.text)
    : { verdict: 'invalid', message: read.reason };
}

function formatLine(file: string, grade: Grade): string {
  // Links begin alike, and end in their checksum.
  const name = isLink(file) && file.length > 60 ? `${file.slice(0, 40)}…${file.slice(-12)}` : file;
  if (grade.verdict !== 'solved') return `${grade.verdict}  ${name}  ${grade.message}`;
  const par = grade.par === undefined ? '' : `, par ${grade.par}`;
  return `solved  ${name}  ${formatActionCount(grade.actions)}${par}`;
}

async function main([exerciseFile = '', ...submissions]: readonly string[], json: boolean) {
  if (submissions.length === 0) return reportUsageError(COMMAND, 'no submission given');
  let highest = 0;
  function report(file: string, grade: Grade): void {
    console.log(
      escapeControls(json ? JSON.stringify({ file, ...grade }) : formatLine(file, grade)),
    );
    highest = Math.max(highest, COMMAND.statuses[grade.verdict]);
  }
  const exercise = readExercise(exerciseFile);
  if (typeof exercise === 'string') report(exerciseFile, { verdict: 'invalid', message: exercise });
  else for (const file of submissions) report(file, await gradeArgument(exercise, file));
  process.exitCode = highest;
}

const args = readCommandLine(COMMAND);
if (args) await main(args.files, args.json);
