import { basename } from 'node:path';
import { parseArgs } from 'node:util';
import { describeAmbiguity, parseDecimalNumber, parseWholeNumber } from '#lib/typedNumber';
import { expandWildcards } from '../../bin/expandWildcards.mjs';
import { escapeControls } from './escapeControls.ts';

/** A numeric flag. By default it takes a non-negative integer. */
interface NumberFlag {
  readonly about: string;
  readonly min?: number;
  readonly fractions?: boolean;
}

interface FileFlag {
  readonly about: string;
  readonly isFile: true;
}

interface TextFlag {
  readonly about: string;
  /** The placeholder for the flag's value in the `--help` text, such as "LIST". */
  readonly takes: string;
}

/** A flag without a value. */
interface SwitchFlag {
  readonly about: string;
  readonly isSwitch: true;
}

type Flag = NumberFlag | FileFlag | TextFlag | SwitchFlag;

/**
 * Describes a command, for parsing its arguments and for its `--help` text. `--json` and `--help`
 * are not listed in `flags`, because all commands have them.
 */
interface CommandHelp {
  readonly name: string;
  readonly about: string;
  /** The arguments in the usage line. Default: "FILE…". */
  readonly operands?: string;
  /**
   * Set if the command's positional arguments are text rather than files. It is the noun for one
   * argument in error messages, such as "table". Text arguments may start with a dash, and
   * wildcards in them are not expanded.
   */
  readonly textOperand?: string;
  readonly flags: Readonly<Record<string, Flag>>;
  /** Exit status for each verdict. */
  readonly statuses: Readonly<Record<string, number>>;
  /**
   * The phrase in `--help` that says which result determines the exit status. The default is "the
   * highest of all".
   */
  readonly statusRule?: string;
}

export type FlagValues = Readonly<Record<string, number>>;

/** A command that checks files one after another and prints result lines. */
export interface CliCommand<Line extends { readonly verdict: string }> extends CommandHelp {
  readonly statuses: Readonly<Record<Line['verdict'], number>>;
  readonly checkFile: (file: string, numbers: FlagValues) => Iterable<Line>;
  /** Formats a result as text for the terminal. An array is printed as several lines. */
  readonly formatLine: (line: Line) => string | readonly string[];
}

interface Arguments {
  /** The positional arguments. If they are file paths, their wildcards have been expanded. */
  readonly files: readonly string[];
  readonly json: boolean;
  readonly switches: ReadonlySet<string>;
  readonly numbers: FlagValues;
  readonly paths: Readonly<Record<string, string>>;
  readonly texts: Readonly<Record<string, string>>;
}

const USAGE_ERROR_STATUS = 2;

export function runCommand<Line extends { readonly verdict: string }>(command: CliCommand<Line>) {
  const args = readCommandLine(command);
  if (args) process.exitCode = checkFiles(command, args);
}

/**
 * Parses the arguments of this process. If the user passed `--help` or invalid arguments, it prints
 * the help or the usage error and returns null.
 */
export function readCommandLine(command: CommandHelp): Arguments | null {
  const read = readArguments(command, process.argv.slice(2));
  if (typeof read !== 'string') return read;
  if (read === 'help') console.log(help(command));
  else reportUsageError(command, read);
  return null;
}

export function reportUsageError(command: CommandHelp, reason: string): void {
  console.error(`${usage(command)}\n${escapeControls(reason).replace(/\.$/, '')}; see --help`);
  process.exitCode = USAGE_ERROR_STATUS;
}

function checkFiles<Line extends { readonly verdict: string }>(
  { checkFile, formatLine, statuses }: CliCommand<Line>,
  { files, json, numbers }: Arguments,
): number {
  let highest = 0;
  for (const file of files) {
    for (const line of checkFile(file, numbers)) {
      const output = json ? [JSON.stringify(line)] : [formatLine(line)].flat();
      console.log(output.map(escapeControls).join('\n'));
      highest = Math.max(highest, statuses[line.verdict as Line['verdict']]);
    }
  }
  return highest;
}

/**
 * Parses a command's arguments. Returns the parsed arguments, the string "help" if help was
 * requested, or an error message.
 */
function readArguments({ flags, textOperand }: CommandHelp, args: string[]): Arguments | string {
  const options = Object.entries(flags).map(
    ([flag, kind]) => [flag, { type: 'isSwitch' in kind ? 'boolean' : 'string' }] as const,
  );
  try {
    const { values, positionals } = parseArgs({
      args: args.map((arg) => (textOperand && /^-+[^a-z-]/i.test(arg) ? ` ${arg}` : arg)),
      allowPositionals: true,
      options: {
        ...Object.fromEntries(options),
        json: { type: 'boolean' },
        help: { type: 'boolean', short: 'h' },
      },
    });
    if (values.help) return 'help';
    if (positionals.length === 0) return `no ${textOperand ?? 'file'} given`;
    const numbers: Record<string, number> = {};
    const paths: Record<string, string> = {};
    const texts: Record<string, string> = {};
    const switches = new Set<string>();
    for (const [flag, kind] of Object.entries(flags)) {
      const text = (values as Record<string, unknown>)[flag];
      if (text === true) switches.add(flag);
      if (typeof text !== 'string') continue;
      if ('isFile' in kind) paths[flag] = text;
      else if ('takes' in kind) texts[flag] = text;
      else numbers[flag] = numberOf(text, flag, kind);
    }
    // Text is not trimmed: a tab at either end may be an empty cell.
    const files = textOperand ? positionals : positionals.flatMap((it) => expandWildcards([it]));
    return { files, json: values.json === true, switches, numbers, paths, texts };
  } catch (error) {
    // Some messages of parseArgs have several lines.
    return (error as Error).message.replaceAll('\n', ' ');
  }
}

function numberOf(text: string, flag: string, { min = 0, fractions }: NumberFlag): number {
  const typed = fractions ? parseDecimalNumber(text) : parseWholeNumber(text);
  // A script may print a number with decimals that a form would reject, such as 2.000000 or 1.500.
  // Where a whole number is needed, 2.000 still means 2000.
  const number = Number.isNaN(typed) && /^\d+\.\d+$/.test(text) ? Number(text) : typed;
  if (number >= min && (fractions || Number.isInteger(number))) return number;
  const expected = `expected a ${fractions ? '' : 'whole '}number from ${min}`;
  throw new Error(`--${flag}: ${(fractions && describeAmbiguity(text)) || expected}`);
}

/**
 * Returns the usage line of a command. When the command is run from a checkout, the line shows `npm
 * run --silent`, which keeps npm's own output out of the results.
 */
function usage({ name, operands = 'FILE…' }: CommandHelp): string {
  const isPackage = basename(process.argv[1] ?? '').startsWith('paxoscope');
  const called = isPackage ? `paxoscope ${name}` : `npm run --silent ${name} --`;
  return `usage: ${called} ${operands} [FLAG…]`;
}

const nameValue = (flag: Flag): string =>
  'takes' in flag ? flag.takes : 'isFile' in flag ? 'FILE' : 'N';

function help(manual: CommandHelp): string {
  const flags = Object.entries(manual.flags).map(([flag, kind]) => [
    'isSwitch' in kind ? `--${flag}` : `--${flag} ${nameValue(kind)}`,
    kind.about,
  ]);
  const rows = [...flags, ['--json', 'print one JSON object per line']];
  const width = Math.max(...rows.map(([flag = '']) => flag.length));
  const verdicts = Object.entries(manual.statuses).map(([verdict, it]) => `${it} ${verdict}`);
  return [
    ...[usage(manual), '', manual.about, ''],
    ...rows.map(([flag = '', about]) => `  ${flag.padEnd(width)}  ${about}`),
    ...[
      '',
      `Exit status: ${verdicts.join(', ')}; ${manual.statusRule ?? 'the highest of all'} counts.`,
    ],
  ].join('\n');
}
