import { createHash } from 'node:crypto';
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { build } from 'vite';
import { createOfflineMarker } from '../../bin/offlineMarker.mjs';
import { LICENSES, listFiles } from './pageFiles.mjs';

/**
 * Adds the service worker to the built page, with the list of files to keep for offline use.
 * @returns {import('vite').Plugin}
 */
export function serviceWorker() {
  return {
    name: 'service-worker',
    apply: 'build',
    async writeBundle() {
      const { root, build: options } = this.environment.config;
      const folder = resolve(root, options.outDir);
      const files = listFiles(folder);
      const hash = createHash('sha256');
      for (const file of files) hash.update(file).update(readFileSync(join(folder, file)));
      const id = hash.digest('hex').slice(0, 16);

      const page = join(folder, 'index.html');
      const marker = createOfflineMarker(id);
      writeFileSync(page, readFileSync(page, 'utf8').replace('</head>', `  ${marker}\n  </head>`));

      const { output } = /** @type {import('vite').Rolldown.RolldownOutput} */ (
        await build({
          root,
          configFile: false,
          logLevel: 'warn',
          publicDir: false,
          define: { BUILD: JSON.stringify({ id, files }) },
          build: {
            write: false,
            license: { fileName: LICENSES },
            rolldownOptions: { input: 'src/app/serviceWorker.ts', output: { format: 'iife' } },
          },
        })
      );
      for (const file of output) {
        if (file.type === 'chunk') writeFileSync(join(folder, 'service-worker.js'), file.code);
        else appendFileSync(join(folder, LICENSES), `\n${file.source}`);
      }
    },
  };
}
