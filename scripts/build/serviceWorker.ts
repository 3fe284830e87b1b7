import { createHash } from 'node:crypto';
import { appendFileSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Plugin } from 'vite';
import { createOfflineMarker } from '../../bin/offlineMarker.mjs';
import { bundleInMemory } from './bundleInMemory.ts';
import { LICENSES, listFiles } from './pageFiles.ts';

/** These hold many small text files, so the service worker downloads each as one archive. */
const ARCHIVED_FOLDERS = ['scenarios', 'released', 'playlists', 'foreign'];

/** So do the smaller scripts, stylesheets and first pictures. An update reuses only the larger ones. */
const MAX_ARCHIVED_ASSET_BYTES = 30_000;

/** Adds the service worker to the built page, with the list of files to keep for offline use. */
export function serviceWorker(): Plugin {
  return {
    name: 'service-worker',
    apply: 'build',
    async writeBundle() {
      const { root, build: options } = this.environment.config;
      const folder = resolve(root, options.outDir);
      const isSmallAsset = (file: string) =>
        /^assets\/.*\.(js|css|json)$/.test(file) &&
        statSync(join(folder, file)).size <= MAX_ARCHIVED_ASSET_BYTES;
      const built = listFiles(folder);
      const contents = {
        ...Object.fromEntries(
          ARCHIVED_FOLDERS.map((name) => [
            name,
            built.filter((file) => file.startsWith(`${name}/`)),
          ]),
        ),
        'small-assets': built.filter(isSmallAsset),
      };
      const archives = Object.entries(contents).map(([name, urls]) =>
        writeArchive(folder, name, urls),
      );
      const archived = new Set(Object.values(contents).flat());
      const files = listFiles(folder).filter((file) => !archived.has(file));
      const hash = createHash('sha256');
      for (const file of files) hash.update(file).update(readFileSync(join(folder, file)));
      const id = hash.digest('hex').slice(0, 16);

      const page = join(folder, 'index.html');
      const marker = createOfflineMarker(id);
      writeFileSync(page, readFileSync(page, 'utf8').replace('</head>', `  ${marker}\n  </head>`));

      const output = await bundleInMemory(root, {
        define: {
          BUILD: JSON.stringify({ id, files, archives, archivedFolders: ARCHIVED_FOLDERS }),
        },
        build: {
          license: { fileName: LICENSES },
          rolldownOptions: {
            input: 'src/web/startup/serviceWorker.ts',
            output: { format: 'iife' },
          },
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
 * Writes the texts of these files, by URL, into one file that is named after its content.
 * @returns the archive's URL
 */
function writeArchive(folder: string, name: string, urls: string[]): string {
  const archive = JSON.stringify(
    Object.fromEntries(urls.map((url) => [url, readFileSync(join(folder, url), 'utf8')])),
  );
  const url = `assets/${name}-${createHash('sha256').update(archive).digest('hex').slice(0, 16)}.json`;
  writeFileSync(join(folder, url), archive);
  return url;
}
