// Installs a browser with apt-get. sudo is used only after the user has agreed.
import { existsSync } from 'node:fs';
import { createInterface } from 'node:readline/promises';
import { run } from './run.ts';

/** The packages to try in turn for Chromium. Older releases of Debian have no headless shell. */
export const CHROMIUM_PACKAGES = ['chromium-headless-shell', 'chromium'];
const OPTIONS = ['-y', '-o', 'DPkg::Lock::Timeout=300', '--no-install-recommends'];

export interface Machine {
  hasApt: boolean;
  isRoot: boolean;
  /** null without a terminal */
  ask: ((question: string) => Promise<string>) | null;
  run: (command: string, args: string[]) => boolean;
}

/** Resolves to whether one of these packages was installed. */
export async function installWithApt(
  packages: readonly string[],
  { hasApt, isRoot, ask, run }: Machine = thisMachine(),
): Promise<boolean> {
  if (!hasApt) return false;
  if (!isRoot) {
    const answer = await ask?.(
      `Install ${packages.at(-1)} for the tests with sudo apt-get? [y/N] `,
    );
    if (!/^y(es)?$/i.test(answer?.trim() ?? '')) return false;
    // Stop if sudo fails, so that each attempt below does not ask for the password again.
    if (!run('sudo', ['true'])) return false;
  }
  const apt = (...args: string[]) => {
    const command = ['DEBIAN_FRONTEND=noninteractive', 'apt-get', ...args];
    return isRoot ? run('env', command) : run('sudo', ['env', ...command]);
  };
  const install = () =>
    packages.some((name) => apt('install', ...OPTIONS, name, 'fonts-liberation'));
  if (install()) return true;
  // The package lists are missing or stale. The update may fail for one source and work for the rest.
  apt('update');
  return install();
}

/** Whether a user can answer a prompt. */
export function isInteractive(): boolean {
  return Boolean(process.stdin.isTTY && process.stdout.isTTY && !process.env.CI);
}

function thisMachine(): Machine {
  return {
    hasApt: existsSync('/usr/bin/apt-get'),
    isRoot: process.getuid?.() === 0,
    ask: isInteractive() ? askOnTerminal : null,
    run: (command, args) => run(command, args, { limitMs: 600_000 }),
  };
}

async function askOnTerminal(question: string): Promise<string> {
  const terminal = createInterface({ input: process.stdin, output: process.stdout });
  try {
    // Ctrl+C and Ctrl+D count as no.
    return await new Promise<string>((resolve) => {
      terminal.once('close', () => resolve(''));
      terminal.question(question).then(resolve, () => resolve(''));
    });
  } finally {
    terminal.close();
  }
}
