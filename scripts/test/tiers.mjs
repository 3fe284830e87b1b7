// What each tier of the tests runs.
import { toolScript } from './runNode.mjs';
import { FOR_SHORT_TESTS } from './v8Flags.mjs';

/** @typedef {[title: string, args: string[]]} StaticCheck */

/**
 * One Vitest run.
 * @typedef {object} UnitRun
 * @property {string} title
 * @property {string} report the name of its JSON report
 * @property {string[]} args
 * @property {Record<string, boolean>} tags those that a test must have (true) or lack (false)
 */

/**
 * @typedef {object} Tier
 * @property {number} scale the share of each sweep's seeds, which are always the first ones
 * @property {boolean} isSampled whether it takes a rotating tenth of the listed cases and of the browser tests
 * @property {StaticCheck[]} checks
 * @property {UnitRun} vitest
 * @property {string[]} playwright
 */

const NO_SLOW_FILES = ['--exclude', '**/*.slow.test.*'];

/** @type {StaticCheck[]} */
const TYPES_AND_LINT = [
  ['Types', [toolScript('typescript', 'tsc'), '-p', '.']],
  ['Lint and format', [toolScript('@biomejs/biome', 'biome'), 'check', '--error-on-warnings']],
];

/** @type {StaticCheck[]} */
const DEAD_CODE = [
  ['Dead code', [toolScript('knip', 'knip')]],
  ['Code that only tests use', [toolScript('knip', 'knip'), '--production']],
];

/** @type {UnitRun} */
const SLOW_UNIT_TESTS = {
  title: 'Slow unit tests',
  report: 'vitest-slow',
  args: [],
  tags: { slow: true },
};

/** @type {Record<string, Tier>} */
export const TIERS = {
  fast: {
    scale: 1,
    isSampled: false,
    checks: TYPES_AND_LINT,
    vitest: {
      title: 'Unit tests',
      report: 'vitest',
      args: [...NO_SLOW_FILES, ...FOR_SHORT_TESTS.map((flag) => `--execArgv=${flag}`)],
      tags: { slow: false },
    },
    // Without the file's name, Playwright would load every spec to look for the tag.
    playwright: ['mainJob.spec.ts', '--grep', '@fast'],
  },
  sample: {
    scale: 1 / 6,
    isSampled: true,
    checks: DEAD_CODE,
    vitest: { ...SLOW_UNIT_TESTS, tags: { slow: true, soak: false } },
    playwright: ['--grep-invert', 'mainJob.spec.ts.*@fast|@soak'],
  },
  slow: {
    scale: 1,
    isSampled: false,
    checks: DEAD_CODE,
    vitest: SLOW_UNIT_TESTS,
    playwright: ['--grep-invert', 'mainJob.spec.ts.*@fast'],
  },
};
