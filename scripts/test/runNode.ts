import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

/** How a process ended, and what it printed. */
export interface Outcome {
  readonly succeeded: boolean;
  readonly output: string;
}

/**
 * The script behind a command of an installed package. Running it with Node needs no shell,
 * whereas the commands in `node_modules/.bin` are `.cmd` files on Windows.
 */
export function toolScript(packageName: string, command: string): string {
  const manifest = new URL(`../../node_modules/${packageName}/package.json`, import.meta.url);
  const { bin } = JSON.parse(readFileSync(manifest, 'utf8'));
  return fileURLToPath(new URL(bin[command], manifest));
}

/**
 * Runs Node with these arguments on the terminal, and resolves to whether it succeeded.
 * @param env additional variables
 */
export function runNode(args: string[], env: Record<string, string> = {}): Promise<boolean> {
  const child = spawn(process.execPath, args, {
    env: { ...process.env, ...env },
    stdio: 'inherit',
  });
  return new Promise((resolve) => {
    child.on('error', (error) => console.error(error.message));
    child.on('close', (status) => resolve(status === 0));
  });
}

/** Runs Node with these arguments in the background, and collects what it prints. */
export function captureNode(args: string[]): Promise<Outcome> {
  const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'pipe'] });
  let output = '';
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (part) => (output += part));
  return new Promise((resolve) => {
    child.on('error', (error) => (output += `${error.message}\n`));
    child.on('close', (status) => resolve({ succeeded: status === 0, output }));
  });
}
