import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

/**
 * The script behind a command of an installed package. Running it with Node needs no shell,
 * whereas the commands in `node_modules/.bin` are `.cmd` files on Windows.
 * @param {string} packageName
 * @param {string} command
 */
export function toolScript(packageName, command) {
  const manifest = new URL(`../../node_modules/${packageName}/package.json`, import.meta.url);
  const { bin } = JSON.parse(readFileSync(manifest, 'utf8'));
  return fileURLToPath(new URL(bin[command], manifest));
}

/**
 * Runs Node with these arguments and resolves to whether it succeeded.
 * @param {string[]} args
 * @param {{ env?: Record<string, string>, buffered?: boolean }} [options] `buffered` prints the
 *   output in one piece at the end, so that concurrent commands do not interleave
 * @returns {Promise<boolean>}
 */
export function runNode(args, { env = {}, buffered = false } = {}) {
  const child = spawn(process.execPath, args, {
    env: { ...process.env, ...env },
    stdio: buffered ? ['ignore', 'pipe', 'pipe'] : 'inherit',
  });
  /** @type {Buffer[]} */
  const output = [];
  for (const stream of [child.stdout, child.stderr])
    stream?.on('data', (part) => output.push(part));
  return new Promise((resolve) => {
    child.on('error', (error) => output.push(Buffer.from(`${error.message}\n`)));
    child.on('close', (status) => {
      process.stdout.write(Buffer.concat(output));
      resolve(status === 0);
    });
  });
}
