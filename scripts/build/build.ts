import { join } from 'node:path';
import { build } from 'vite';

const root = join(import.meta.dirname, '../..');

export const PAGE_FOLDER = join(root, 'dist');
export const SINGLE_FILE = 'paxoscope.html';

/**
 * Builds the page, as `npm run build` does, and returns its folder.
 * @param mode `start` leaves out the single file
 */
export async function buildPage(mode: 'production' | 'start' = 'production'): Promise<string> {
  await build({ root, mode, logLevel: 'warn' });
  return PAGE_FOLDER;
}

/** Adds the single file to a folder. */
export async function buildSingleFile(outDir: string): Promise<void> {
  await build({ root, mode: 'single', logLevel: 'warn', build: { outDir, emptyOutDir: false } });
}

/** Bundles the subcommands into plain JavaScript that needs nothing but Node, and returns their folder. */
export async function buildCommands(): Promise<string> {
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
