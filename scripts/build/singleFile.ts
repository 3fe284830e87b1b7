import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Plugin } from 'vite';
import { buildSingleFile, SINGLE_FILE } from './build.ts';
import { LICENSES, listFiles } from './pageFiles.ts';

/** Builds the page as one HTML file that contains its code, workers, fonts and `public` files. */
export function singleFile(): Plugin {
  return {
    name: 'single-file',
    config: ({ build }) => ({
      resolve: { alias: [{ find: /\?worker$/, replacement: '?worker&inline' }] },
      // Chromium does not start module workers in a page opened from a file.
      worker: { format: 'iife' },
      build: {
        outDir: build?.outDir ?? 'dist-single',
        copyPublicDir: false,
        assetsInlineLimit: () => true,
        cssCodeSplit: false,
        chunkSizeWarningLimit: 8000,
        reportCompressedSize: false,
        rolldownOptions: { output: { codeSplitting: false } },
      },
    }),
    generateBundle: {
      order: 'post',
      handler(_options, bundle) {
        /** Removes a file from the output and returns its text. */
        const take = (ending: string) => {
          const file = Object.values(bundle).find(({ fileName }) => fileName.endsWith(ending));
          if (!file) return this.error(`The build has no ${ending} file.`);
          delete bundle[file.fileName];
          return file.type === 'chunk' ? file.code : Buffer.from(file.source).toString();
        };
        const { publicDir } = this.environment.config;
        const files = Object.fromEntries(
          listFiles(publicDir).map((path) => [path, readFileSync(join(publicDir, path), 'utf8')]),
        );
        files[LICENSES] = take(LICENSES);
        const source = inline(take('.html'), take('.js'), take('.css'), files);
        const [leftOver] = Object.keys(bundle);
        if (leftOver) this.error(`${leftOver} cannot be included in the single file.`);
        this.emitFile({ type: 'asset', fileName: SINGLE_FILE, source });
      },
    },
  };
}

/** Puts the single file next to the built page, which offers it as a download. */
export function singleFileDownload(): Plugin {
  return {
    name: 'single-file-download',
    apply: 'build',
    writeBundle: {
      // After the service worker has listed its files, which must not include this one.
      order: 'post',
      sequential: true,
      handler() {
        const { root, build } = this.environment.config;
        return buildSingleFile(resolve(root, build.outDir));
      },
    },
  };
}

/** @param files read by src/web/services/scenarios/bundledFiles.ts */
function inline(html: string, code: string, style: string, files: Record<string, string>): string {
  // These sequences would end the script element early, or keep it from ending.
  const script = code.replace(/<(?=\/script|!--)/gi, '\\x3C');
  const data = JSON.stringify(files).replaceAll('<', '\\u003C');
  const icon = `data:image/svg+xml,${encodeURIComponent(files['favicon.svg'] ?? '')}`;
  const policy = [
    "default-src 'none'",
    `script-src ${hashSource(script)}`,
    `style-src ${hashSource(style)}`,
    'img-src data: blob:',
    'font-src data:',
    'worker-src blob:',
    "base-uri 'none'",
    "form-action 'none'",
  ].join('; ');
  const head = `<meta http-equiv="Content-Security-Policy" content="${policy}"><style>${style}</style>`;
  const body = `<script type="application/json" id="bundled-files">${data}</script><script type="module">${script}</script>`;
  return html
    .replace(/<script type="module".*<\/script>|<link rel="stylesheet".*>/g, '')
    .replace(/"[./]*favicon\.svg"/, () => `"${icon}"`)
    .replace(/<\/(head|body)>/g, (tag, name) => (name === 'head' ? head : body) + tag);
}

const hashSource = (text: string): string =>
  `'sha256-${createHash('sha256').update(text).digest('base64')}'`;
