// What each tier of the tests runs.
import { toolScript } from './runNode.ts';
import { FOR_SHORT_TESTS } from './v8Flags.ts';

export type StaticCheck = [title: string, args: string[]];

/** One Vitest run. */
export interface UnitRun {
  title: string;
  /** the name of its JSON report */
  report: string;
  args: string[];
  /** those that a test must have (true) or lack (false) */
  tags: Record<string, boolean>;
}

export interface Tier {
  /** the share of each sweep's seeds, which are always the first ones */
  scale: number;
  /** whether it takes a rotating tenth of the listed cases and of the browser tests */
  isSampled: boolean;
  includesFirefox: boolean;
  checks: StaticCheck[];
  vitest: UnitRun;
  playwright: string[];
}

const NO_SLOW_FILES = ['--exclude', '**/*.slow.test.*'];

const TYPES_AND_LINT: StaticCheck[] = [
  ['Types', [toolScript('typescript', 'tsc'), '-p', '.']],
  ['Lint and format', [toolScript('@biomejs/biome', 'biome'), 'check', '--error-on-warnings']],
];

const DEAD_CODE: StaticCheck[] = [
  ['Dead code', [toolScript('knip', 'knip')]],
  ['Code that only tests use', [toolScript('knip', 'knip'), '--production']],
];

const SLOW_UNIT_TESTS: UnitRun = {
  title: 'Slow unit tests',
  report: 'vitest-slow',
  args: [],
  tags: { slow: true },
};

export const TIERS: Record<string, Tier> = {
  fast: {
    scale: 1,
    isSampled: false,
    includesFirefox: false,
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
    includesFirefox: true,
    checks: DEAD_CODE,
    vitest: { ...SLOW_UNIT_TESTS, tags: { slow: true, soak: false } },
    playwright: ['--grep-invert', 'mainJob.spec.ts.*@fast|@soak'],
  },
  slow: {
    scale: 1,
    isSampled: false,
    includesFirefox: true,
    checks: DEAD_CODE,
    vitest: SLOW_UNIT_TESTS,
    playwright: ['--grep-invert', 'mainJob.spec.ts.*@fast'],
  },
};
