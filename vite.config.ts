import react from '@vitejs/plugin-react';
import { defineConfig } from 'vitest/config';
import { contentSecurityPolicy } from './scripts/build/contentSecurityPolicy.mjs';

export default defineConfig({
  // Relative addresses: the built page works from any folder of any host.
  base: './',
  plugins: [react({ jsxImportSource: '#jsx' }), contentSecurityPolicy()],
  build: {
    outDir: 'dist',
    // The policy allows fonts and workers from files only, never from data: addresses.
    assetsInlineLimit: 0,
    modulePreload: { polyfill: false },
    // What every visit needs comes as one file: it is packed better than twenty, and nothing waits for a second answer.
    rolldownOptions: {
      output: { codeSplitting: { groups: [{ name: 'start', tags: ['$initial'] }] } },
    },
  },
  worker: { format: 'es' },
  test: {
    include: ['src/**/*.test.{ts,tsx}', '{bench,scripts}/**/*.test.ts'],
    tags: [{ name: 'slow', description: 'Runs in npm run test:slow instead of npm test.' }],
    environment: 'node',
    setupFiles: ['scripts/test/fixedSeed.ts', 'src/scenarios/all.ts'],
    // Modules hold no state that a test could leave behind, and loading them anew for every file takes longer than most tests.
    isolate: false,
    restoreMocks: true,
    unstubGlobals: true,
    // Vitest would leave one processor idle, which is half of a small machine.
    maxWorkers: '100%',
    // How long a machine takes says nothing about what it computes.
    testTimeout: 240_000,
    expect: { poll: { timeout: 60_000 } },
  },
});
