import { cpSync, globSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import type { Plugin } from 'vite';
import { bundleInMemory } from './bundleInMemory.ts';
import { getPageName, renderManualPage } from './manualPage.ts';
import { CSS_OPTIONS } from './styleSheets.ts';

/** Turns the users' manual into static pages in the folder `manual` of the built page. */
export function manual(): Plugin {
  return {
    name: 'manual',
    apply: 'build',
    writeBundle: {
      // This runs after the service worker has listed its files, so that no visit downloads the manual unasked.
      order: 'post',
      sequential: true,
      async handler() {
        const { root, build } = this.environment.config;
        const site = resolve(root, build.outDir);
        const folder = join(site, 'manual');
        const output = await bundleInMemory(root, {
          base: './',
          css: CSS_OPTIONS,
          build: {
            target: build.target,
            assetsInlineLimit: 0,
            cssCodeSplit: false,
            rolldownOptions: {
              input: 'src/web/startup/manual/manual.ts',
              treeshake: { moduleSideEffects: (id) => id.endsWith('.css') },
              output: {
                format: 'iife',
                entryFileNames: 'manual/manual.js',
                // The fonts get the same names as the page's, so a browser downloads them only once.
                assetFileNames: ({ names }) =>
                  names[0]?.endsWith('.css')
                    ? 'manual/manual.css'
                    : 'assets/[name]-[hash][extname]',
              },
            },
          },
        });
        for (const file of output) {
          const path = join(site, file.fileName);
          mkdirSync(dirname(path), { recursive: true });
          writeFileSync(path, file.type === 'chunk' ? file.code : file.source);
        }
        for (const file of globSync('docs/*.{png,gif}', { cwd: root }))
          cpSync(join(root, file), join(folder, basename(file)));
        for (const file of globSync(['docs/*.md', 'CHANGELOG.md'], { cwd: root })) {
          const page = renderManualPage(readFileSync(join(root, file), 'utf8'));
          writeFileSync(join(folder, getPageName(basename(file))), page);
        }
      },
    },
  };
}
