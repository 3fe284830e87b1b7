import { basename } from 'node:path';
import { parseArgs } from 'node:util';
import { escapeControls } from './escapeControls';

/** A flag that takes a number: a whole one from 0, unless it says otherwise. */
interface NumberFlag {
  readonly about: string;
  readonly least?: number;
  readonly fractions?: boolean;
}

/** How a command is used, its files and `--json` apart. */
interface Manual {
  readonly name: string;
  readonly about: string;
  readonly flags: Readonly<Record<string, NumberFlag>>;
  /** The exit status that each verdict asks for; the highest of all lines counts. */
  readonly statuses: Readonly<Record<string, number>>;
}

/** The numbers that were given, by flag. */
export type Numbers = Readonly<Record<string, number>>;

/** A command line that judges files, one after the other. */
export interface Command<Line extends { readonly verdict: string }> extends Manual {
  readonly statuses: Readonly<Record<Line['verdict'], number>>;
  readonly judge: (file: string, numbers: Numbers) => Iterable<Line>;
  /** One line of text, or several. */
  readonly inWords: (line: Line) => string | readonly string[];
}

interface Arguments {
  readonly files: readonly string[];
  readonly json: boolean;
  readonly numbers: Numbers;
}

/** The exit status of a command line that is not understood. */
const MISUSED = 2;

/** Runs the command with the arguments of this process. */
export function runCommand<Line extends { readonly verdict: string }>(command: Command<Line>) {
  const read = readArguments(command.flags, process.argv.slice(2));
  if (read === 'help') {
    console.log(help(command));
  } else if (typeof read === 'string') {
    console.error(`${usage(command)}\n${escapeControls(read)}; --help says more`);
    process.exitCode = MISUSED;
  } else {
    process.exitCode = judgeAll(command, read);
  }
}

function judgeAll<Line extends { readonly verdict: string }>(
  { judge, inWords, statuses }: Command<Line>,
  { files, json, numbers }: Arguments,
): number {
  let highest = 0;
  for (const file of files) {
    for (const line of judge(file, numbers)) {
      const output = json ? [JSON.stringify(line)] : [inWords(line)].flat();
      console.log(output.map(escapeControls).join('\n'));
      highest = Math.max(highest, statuses[line.verdict as Line['verdict']]);
    }
  }
  return highest;
}

/** Another text than "help" says what is wrong. */
function readArguments(flags: Manual['flags'], args: string[]): Arguments | string {
  const options = Object.keys(flags).map((flag) => [flag, { type: 'string' }] as const);
  try {
    const { values, positionals } = parseArgs({
      args,
      allowPositionals: true,
      options: {
        ...Object.fromEntries(options),
        json: { type: 'boolean' },
        help: { type: 'boolean', short: 'h' },
      },
    });
    if (values.help) return 'help';
    if (positionals.length === 0) return 'no file is named';
    const given = Object.entries(flags).flatMap(([flag, kind]) => {
      const text = (values as Record<string, unknown>)[flag];
      return typeof text === 'string' ? [[flag, numberOf(text, flag, kind)] as const] : [];
    });
    const json = values.json === true;
    return { files: positionals, json, numbers: Object.fromEntries(given) };
  } catch (error) {
    // Some messages of parseArgs have several lines.
    return (error as Error).message.replaceAll('\n', ' ');
  }
}

function numberOf(text: string, flag: string, { least = 0, fractions }: NumberFlag): number {
  const number = text.trim() === '' ? Number.NaN : Number(text);
  if (number >= least && (fractions || Number.isInteger(number))) return number;
  throw new Error(`--${flag}: expected a ${fractions ? '' : 'whole '}number from ${least}`);
}

/** In a checkout npm starts the commands, silently, so that its own words do not stand among the lines. */
function usage({ name }: Manual): string {
  const isPackage = basename(process.argv[1] ?? '').startsWith('paxoscope');
  const called = isPackage ? `paxoscope ${name}` : `npm run --silent ${name} --`;
  return `usage: ${called} FILE… [FLAG…]`;
}

function help(manual: Manual): string {
  const flags = Object.entries(manual.flags).map(([flag, { about }]) => [`--${flag} N`, about]);
  const rows = [...flags, ['--json', 'one JSON object a line']];
  const width = Math.max(...rows.map(([flag = '']) => flag.length));
  const verdicts = Object.entries(manual.statuses).map(([verdict, it]) => `${it} ${verdict}`);
  return [
    ...[usage(manual), '', manual.about, ''],
    ...rows.map(([flag = '', about]) => `  ${flag.padEnd(width)}  ${about}`),
    ...['', `Exit status: ${verdicts.join(', ')}; the highest of all counts.`],
  ].join('\n');
}
