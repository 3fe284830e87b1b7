import { defineConfig } from 'vitest/config';
import { EnvironmentSequencer } from './scripts/test/environmentSequencer.ts';
import { plainExports } from './scripts/test/plainExports.ts';
import { LARGE_YOUNG_GENERATION, NO_WEB_STORAGE } from './scripts/test/v8Flags.ts';

/**
 * Settings that only make the tests faster. Together they about halve the time of the quick tests.
 * - Test files share a worker and its modules. No module keeps state that could leak between
 *   tests, and loading the modules again would take longer than most tests.
 * - Vitest replaces a worker whenever the next file needs another environment, so the sequencer
 *   runs the files of each environment together.
 * - Every core gets a worker. By default one stays idle, which is half of a small machine.
 * - The simulator leaves much short-lived garbage, so V8 gets a larger young generation. `npm test`
 *   also makes V8 optimize later, because short tests end before optimized code pays off.
 * - Vitest calls a getter on every use of an import, which slows the simulator. The plugin
 *   `plainExports` below replaces those getters with their values.
 */
const TUNING = {
  isolate: false,
  sequence: { sequencer: EnvironmentSequencer },
  maxWorkers: '100%',
  execArgv: [...LARGE_YOUNG_GENERATION, ...NO_WEB_STORAGE],
};

export default defineConfig({
  plugins: [plainExports()],
  oxc: { jsx: { importSource: '#jsx' } },
  test: {
    ...TUNING,
    include: ['src/**/*.test.{ts,tsx}', '{benchmarks,scripts}/**/*.test.ts'],
    tags: [
      { name: 'slow', description: 'Runs in .ci/run and npm run test:slow, not in npm test.' },
      { name: 'soak', description: 'A slow test that .ci/run leaves out.' },
    ],
    runner: 'scripts/test/slowFileRunner.ts',
    setupFiles: ['scripts/test/fixedSeed.ts', 'scripts/test/emptyStorage.ts'],
    restoreMocks: true,
    unstubGlobals: true,
    // These limits are generous, because no test measures speed.
    testTimeout: 240_000,
    hookTimeout: 240_000,
    expect: { poll: { timeout: 60_000 } },
  },
});
