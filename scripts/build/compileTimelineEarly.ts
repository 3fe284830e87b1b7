import type { Plugin } from 'vite';

/** It must be the first line of a script. Other browsers ignore it. */
const HINT = '//# allFunctionsCalledOnLoad\n';

const TIMELINE_MODULE = /diagrams[\\/]timeline[\\/]/;

/**
 * The first request runs most of the timeline's code for the first time. This tells Chromium to
 * compile that code in the background while it downloads, and not after the click.
 */
export function compileTimelineEarly(): Plugin {
  return {
    name: 'compile-timeline-early',
    apply: 'build',
    generateBundle: {
      // Vite puts a line of its own before some scripts, so this has to run after it.
      order: 'post',
      handler(_options, bundle) {
        for (const file of Object.values(bundle)) {
          // The entry is large, and the page could not start until all of it was compiled.
          if (file.type !== 'chunk' || file.isEntry) continue;
          if (file.moduleIds.some((id) => TIMELINE_MODULE.test(id))) file.code = HINT + file.code;
        }
      },
    },
  };
}
