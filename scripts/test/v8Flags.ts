// Flags for the workers of the unit tests. vitest.config.ts explains why the tests are tuned.

/** Turns off Node's `localStorage`, which would hide happy-dom's. */
export const NO_WEB_STORAGE = ['--no-experimental-webstorage'];

export const LARGE_YOUNG_GENERATION = ['--min-semi-space-size=64', '--max-semi-space-size=64'];

/** The flags for the quick tests, with which V8 optimizes later and does not inline. */
export const FOR_SHORT_TESTS = [
  ...LARGE_YOUNG_GENERATION,
  ...NO_WEB_STORAGE,
  '--invocation-count-for-turbofan=20000',
  '--no-turbo-inlining',
];
