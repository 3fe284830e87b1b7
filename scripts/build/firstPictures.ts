import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import type { InlineConfig, Plugin, Rolldown } from 'vite';
import type { PicturedScreen } from '../../src/web/startup/first-picture/types.ts';
import { bundleInMemory } from './bundleInMemory.ts';

export type Chunk = Rolldown.OutputChunk;
export type Bundle = Rolldown.OutputBundle;
const SCREEN_MODULES = {
  home: '/screens/home/Home.tsx',
  presentation: '/screens/presentation/Presentation.tsx',
};

/** By the `view` of a link that has no picture. Their code is fetched while the page's script starts. */
const VIEW_MODULES = {
  stage: SCREEN_MODULES.presentation,
  sandbox: '/screens/sandbox/Sandbox.tsx',
  bench: '/screens/sandbox/Sandbox.tsx',
  practice: '/screens/practice/Practice.tsx',
  reference: '/screens/reference/Reference.tsx',
};

/**
 * Renders Home and the lessons' title slides, and adds the script that shows them while the page
 * downloads.
 */
export function firstPictures(): Plugin {
  let rendering: ReturnType<typeof renderPictures>;
  return {
    name: 'first-pictures',
    apply: 'build',
    buildStart() {
      // This runs beside the build, which reports a failure when it needs the result.
      rendering = renderPictures(this.environment.config);
      rendering.catch(() => {});
    },
    generateBundle: {
      order: 'post',
      async handler(_options, bundle) {
        const { root } = this.environment.config;
        const emit: (name: string, source: string) => string = (name, source) =>
          this.getFileName(this.emitFile({ type: 'asset', name, source }));

        const rendered = await rendering;
        const screens: PicturedScreen[] = Object.entries(SCREEN_MODULES).map(([name, module]) => ({
          pictureUrls: Object.entries(rendered[name] ?? {}).map(([link, picture]) => [
            link,
            emit('first-picture.json', JSON.stringify(picture)),
          ]),
          ...listDownloads(bundle, module),
        }));
        const viewScripts = Object.entries(VIEW_MODULES).map(([view, module]) => [
          view,
          listDownloads(bundle, module).scripts,
        ]);
        const script = await bundleScript(root, 'showPicture.ts', 'iife', {
          define: { SCREENS: JSON.stringify(screens), VIEW_SCRIPTS: JSON.stringify(viewScripts) },
        });
        const page = bundle['index.html'] as Rolldown.OutputAsset;
        // It blocks the first paint, which must have the right theme. Under the policy's <meta> tag,
        // Chromium requests nothing after it until it has run, so it comes after the main script's tag.
        const tag = `<script src="./${emit('showPicture.js', script)}"></script>`;
        page.source = String(page.source).replace('<link rel="stylesheet"', `${tag}\n    $&`);
      },
    },
  };
}

/** Runs in a thread, so that the simulated DOM's globals and timers end with it. */
async function renderPictures({
  root,
  publicDir,
}: {
  root: string;
  publicDir: string;
}): Promise<Record<string, Record<string, unknown>>> {
  const code = await bundleScript(root, 'renderPictures.ts', 'cjs', {
    build: { ssr: true },
    // `require` would get no default export from a package that is only an ES module.
    ssr: { noExternal: ['leven'] },
    plugins: [
      {
        name: 'only-pictured-screens',
        resolveDynamicImport: (source) =>
          Object.values(SCREEN_MODULES).some((module) => source.endsWith(module))
            ? null
            : { id: source, external: true },
      },
    ],
    oxc: { jsx: { importSource: '#jsx', development: false } },
  });
  const worker = new Worker(new URL('./firstPicturesWorker.ts', import.meta.url), {
    workerData: { code, publicDir },
  });
  const [pictures] = await once(worker, 'message');
  await worker.terminate();
  return pictures;
}

async function bundleScript(
  root: string,
  file: string,
  format: 'iife' | 'cjs',
  config: InlineConfig,
): Promise<string> {
  const [script] = await bundleInMemory(root, {
    ...config,
    build: {
      ...config.build,
      rolldownOptions: {
        input: `src/web/startup/first-picture/${file}`,
        external: /\.css$/,
        treeshake: { moduleSideEffects: false },
        output: { format, codeSplitting: false },
      },
    },
  });
  return script.code;
}

/**
 * The scripts that a screen adds to the entry, and all its stylesheets in the order that Vite uses.
 * @param module the end of the path of the screen's component
 */
function listDownloads(bundle: Bundle, module: string): { scripts: string[]; styles: string[] } {
  const seen: Set<Chunk> = new Set();
  const withImports: (chunk: Chunk) => Chunk[] = (chunk) => {
    if (seen.has(chunk)) return [];
    seen.add(chunk);
    return [...chunk.imports.flatMap((name) => withImports(bundle[name] as Chunk)), chunk];
  };
  const all = Object.values(bundle).filter((file) => file.type === 'chunk');
  const screen = all.find(({ moduleIds }) =>
    moduleIds.some((id) => id.replaceAll('\\', '/').endsWith(module)),
  );
  if (!screen) throw new Error(`The build has no ${module}.`);
  const chunks = [...all.filter(({ isEntry }) => isEntry), screen].flatMap(withImports);
  return {
    scripts: chunks.filter(({ isEntry }) => !isEntry).map(({ fileName }) => fileName),
    styles: [
      ...new Set(chunks.flatMap(({ viteMetadata }) => [...(viteMetadata?.importedCss ?? [])])),
    ],
  };
}
