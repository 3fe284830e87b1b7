import type { InlineConfig, Rolldown } from 'vite';
import { build } from 'vite';

/** Bundles a script that runs apart from the page, without the page's plugins. */
export async function bundleInMemory(
  root: string,
  config: InlineConfig,
): Promise<Rolldown.RolldownOutput['output']> {
  const result = await build({
    root,
    configFile: false,
    logLevel: 'warn',
    publicDir: false,
    ...config,
    build: { ...config.build, write: false },
  });
  return (result as Rolldown.RolldownOutput).output;
}
