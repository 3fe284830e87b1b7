import { gradeSubmission } from '#engine/scenario/exercise/grade';
import { readCommandLine, reportUsageError } from './command.ts';
import { escapeControls } from './escapeControls.ts';
import { isSameFile, wouldOverwriteInput, writeLines } from './gradeOutput.ts';
import { formatCsv, formatTextLine, formatTotal, type GradeLine } from './gradeReport.ts';
import { readExercise } from './readExercise.ts';
import { findSubmissions } from './submissions/findSubmissions.ts';

const COMMAND = {
  name: 'grade',
  operands: 'EXERCISE SUBMISSION…',
  about:
    "Replays each student's attempt against the exercise file or homework link. A submission is a file, a link in quotes, a folder, a zip file or a CSV of links.",
  flags: {
    csv: { about: 'print a table for a spreadsheet', isSwitch: true },
    out: { about: 'write the results to a file; .csv or .jsonl selects the format', isFile: true },
  },
  statuses: { solved: 0, 'not solved': 1, invalid: 2 },
} as const;

const FORMATS = { text: formatTextLine, json: JSON.stringify };

interface Options {
  readonly json: boolean;
  readonly csv: boolean;
  readonly out: string | undefined;
}

function chooseFormat({ json, csv, out = '' }: Options): keyof typeof FORMATS | 'csv' {
  if (json || csv) return json ? 'json' : 'csv';
  if (/\.csv$/i.test(out)) return 'csv';
  return /\.jsonl?$/i.test(out) ? 'json' : 'text';
}

async function main(args: readonly string[], options: Options): Promise<void> {
  const { json, csv, out } = options;
  if (json && csv) return reportUsageError(COMMAND, 'choose either --csv or --json');
  if (out === '') return reportUsageError(COMMAND, '--out: expected a file');
  if (out && wouldOverwriteInput(out, args))
    return reportUsageError(COMMAND, `--out: ${out} is an input, and would be overwritten`);
  const [exerciseFile = '', ...rest] = args;
  const files = rest.filter((file) => !(out && isSameFile(file, out)));
  if (files.length === 0) return reportUsageError(COMMAND, 'no submission given');

  const exercise = readExercise(exerciseFile);
  // An error in the exercise must not replace earlier results.
  const target = typeof exercise === 'string' ? undefined : out;
  const format = chooseFormat({ ...options, out: target });
  const lines: string[] = [];
  const print = (line: string): void => void (target ? lines.push(line) : console.log(line));
  const results: GradeLine[] = [];
  const notes = new Set<string>();
  function report(line: GradeLine): void {
    if (format !== 'csv') print(escapeControls(FORMATS[format](line)));
    results.push(line);
  }
  if (typeof exercise === 'string')
    report({ file: exerciseFile, verdict: 'invalid', message: exercise });
  else {
    const isSkipped = (path: string): boolean =>
      [exerciseFile, out].some((other) => other && isSameFile(path, other));
    const submissions = findSubmissions(files, isSkipped, (note) => notes.add(note));
    for await (const { source, parts } of submissions)
      report({ ...source, ...gradeSubmission(exercise, parts) });
    notes.add(formatTotal(results.map(({ verdict }) => verdict)));
  }
  // A table's columns depend on all its rows.
  if (format === 'csv') for (const row of formatCsv(results)) print(row);
  for (const note of notes) console.error(escapeControls(note));
  const error = target && writeLines(target, lines);
  if (error) console.error(escapeControls(error));
  process.exitCode = error
    ? COMMAND.statuses.invalid
    : Math.max(...new Set(results.map(({ verdict }) => COMMAND.statuses[verdict])));
}

const args = readCommandLine(COMMAND);
if (args)
  await main(args.files, { json: args.json, csv: args.switches.has('csv'), out: args.paths.out });
