// Installs the system's Chromium with apt-get. sudo is used only after the user has agreed.
import { existsSync } from 'node:fs';
import { createInterface } from 'node:readline/promises';
import { run } from './run.mjs';

/** Alternatives: older releases have no headless shell. */
const PACKAGES = ['chromium-headless-shell', 'chromium'];
const OPTIONS = ['-y', '-o', 'DPkg::Lock::Timeout=300', '--no-install-recommends'];

/**
 * @typedef {object} Machine
 * @property {boolean} hasApt
 * @property {boolean} isRoot
 * @property {((question: string) => Promise<string>) | null} ask null without a terminal
 * @property {(command: string, args: string[]) => boolean} run
 */

/**
 * Resolves to whether a Chromium was installed.
 * @param {Machine} machine
 */
export async function installWithApt({ hasApt, isRoot, ask, run } = thisMachine()) {
  if (!hasApt) return false;
  if (!isRoot) {
    const answer = await ask?.('No browser found. Install Chromium with `sudo apt-get`? [y/N] ');
    if (!/^y(es)?$/i.test(answer?.trim() ?? '')) return false;
    // Stop if sudo fails, so that each attempt below does not ask for the password again.
    if (!run('sudo', ['true'])) return false;
  }
  /** @param {string[]} args */
  const apt = (...args) => {
    const command = ['DEBIAN_FRONTEND=noninteractive', 'apt-get', ...args];
    return isRoot ? run('env', command) : run('sudo', ['env', ...command]);
  };
  const install = () =>
    PACKAGES.some((name) => apt('install', ...OPTIONS, name, 'fonts-liberation'));
  if (install()) return true;
  // The package lists are missing or stale. The update may fail for one source and work for the rest.
  apt('update');
  return install();
}

/** Whether a user can answer a prompt. */
export function isInteractive() {
  return Boolean(process.stdin.isTTY && process.stdout.isTTY && !process.env.CI);
}

/** @returns {Machine} */
function thisMachine() {
  return {
    hasApt: existsSync('/usr/bin/apt-get'),
    isRoot: process.getuid?.() === 0,
    ask: isInteractive() ? askOnTerminal : null,
    run: (command, args) => run(command, args, { limitMs: 600_000 }),
  };
}

/** @param {string} question */
async function askOnTerminal(question) {
  const terminal = createInterface({ input: process.stdin, output: process.stdout });
  try {
    // Ctrl+C and Ctrl+D count as no.
    return await new Promise((resolve) => {
      terminal.once('close', () => resolve(''));
      terminal.question(question).then(resolve, () => resolve(''));
    });
  } finally {
    terminal.close();
  }
}
