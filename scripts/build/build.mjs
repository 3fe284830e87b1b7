import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { giveUp } from '../../bin/giveUp.mjs';

const root = fileURLToPath(new URL('../..', import.meta.url));

export const PAGE_FOLDER = join(root, 'dist');
export const SINGLE_FILE = 'paxoscope.html';

/**
 * Builds the page, as `npm run build` does, and returns its folder.
 * @param {'production' | 'start'} mode `start` leaves out the single file
 */
export async function buildPage(mode = 'production') {
  const { build } = await vite();
  await build({ root, mode, logLevel: 'warn' });
  return PAGE_FOLDER;
}

/**
 * Adds the single file to a folder.
 * @param {string} outDir
 */
export async function buildSingleFile(outDir) {
  const { build } = await vite();
  await build({ root, mode: 'single', logLevel: 'warn', build: { outDir, emptyOutDir: false } });
}

/** Bundles the subcommands into plain JavaScript that needs nothing but Node, and returns their folder. */
export async function buildCommands() {
  const { build } = await vite();
  const commands = [
    'check',
    'watchVerdicts',
    'scenario',
    'explore',
    'linearizable',
    'grade',
    'puzzle',
    'reachable',
  ];
  await build({
    root,
    configFile: false,
    logLevel: 'warn',
    publicDir: false,
    ssr: { noExternal: true },
    build: {
      ssr: true,
      outDir: 'dist-commands',
      license: { fileName: 'third-party-licenses.txt' },
      rolldownOptions: { input: commands.map((name) => `src/cli/${name}.ts`) },
    },
  });
  return join(root, 'dist-commands');
}

/** Imports Vite lazily, because on an older Node it fails with an unhelpful SyntaxError. */
async function vite() {
  try {
    return await import('vite');
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    const { engines } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
    return giveUp(`This is Node ${process.versions.node}. Paxoscope needs ${engines.node}.`, 1);
  }
}
