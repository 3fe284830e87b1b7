import { createHash } from 'node:crypto';
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { createOfflineMarker } from '../../bin/offlineMarker.mjs';
import { bundleInMemory } from './bundleInMemory.mjs';
import { LICENSES, listFiles } from './pageFiles.mjs';

/** These hold many small text files, so the service worker downloads each as one archive. */
const ARCHIVED_FOLDERS = ['scenarios', 'released', 'playlists', 'foreign'];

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
      const archives = Object.fromEntries(
        ARCHIVED_FOLDERS.map((name) => [name, writeArchive(folder, name)]),
      );
      const files = listFiles(folder).filter(
        (file) => !ARCHIVED_FOLDERS.some((name) => file.startsWith(`${name}/`)),
      );
      const hash = createHash('sha256');
      for (const file of files) hash.update(file).update(readFileSync(join(folder, file)));
      const id = hash.digest('hex').slice(0, 16);

      const page = join(folder, 'index.html');
      const marker = createOfflineMarker(id);
      writeFileSync(page, readFileSync(page, 'utf8').replace('</head>', `  ${marker}\n  </head>`));

      const output = await bundleInMemory(root, {
        define: { BUILD: JSON.stringify({ id, files, archives }) },
        build: {
          license: { fileName: LICENSES },
          rolldownOptions: { input: 'src/app/serviceWorker.ts', output: { format: 'iife' } },
        },
      });
      for (const file of output) {
        if (file.type === 'chunk') writeFileSync(join(folder, 'service-worker.js'), file.code);
        else appendFileSync(join(folder, LICENSES), `\n${file.source}`);
      }
    },
  };
}

/**
 * Writes the texts of a subfolder, by URL, into one file that is named after its content.
 * @param {string} folder
 * @param {string} name
 * @returns {string} the archive's URL
 */
function writeArchive(folder, name) {
  const urls = listFiles(join(folder, name)).map((file) => `${name}/${file}`);
  const archive = JSON.stringify(
    Object.fromEntries(urls.map((url) => [url, readFileSync(join(folder, url), 'utf8')])),
  );
  const url = `assets/${name}-${createHash('sha256').update(archive).digest('hex').slice(0, 16)}.json`;
  writeFileSync(join(folder, url), archive);
  return url;
}
