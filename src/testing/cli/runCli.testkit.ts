import { vi } from 'vitest';

export interface CliOutput {
  readonly status: number;
  /** The lines that the command wrote to standard output. */
  readonly lines: readonly string[];
  readonly errors: string;
}

let runs = 0;

/** Runs a command in this process, which is much faster than starting one. Calls must not overlap. */
export async function runCli(command: string, ...args: string[]): Promise<CliOutput> {
  const { argv } = process;
  const [output, errors]: [string[], string[]] = [[], []];
  const spies = [
    vi.spyOn(console, 'log').mockImplementation((text) => output.push(...text.split('\n'))),
    vi.spyOn(console, 'error').mockImplementation((text) => errors.push(`${text}\n`)),
  ];
  process.argv = ['node', `${command}.ts`, ...args];
  try {
    // A new query runs the entry file again, but not what it imports.
    const entry = `../../cli/${command}.ts?run=${++runs}`;
    await import(/* @vite-ignore */ entry);
    return { status: Number(process.exitCode ?? 0), lines: output, errors: errors.join('') };
  } finally {
    process.argv = argv;
    process.exitCode = undefined;
    for (const spy of spies) spy.mockRestore();
  }
}

export async function runCliJson(
  command: string,
  ...args: string[]
): Promise<{ status: number; lines: Record<string, unknown>[] }> {
  const { status, lines } = await runCli(command, ...args, '--json');
  return { status, lines: lines.map((line) => JSON.parse(line)) };
}
