// Flags for the workers of the unit tests. With every core busy, V8's background threads take their
// time from the tests.

/** The simulator leaves much short-lived garbage. */
export const LARGE_YOUNG_GENERATION = ['--min-semi-space-size=64', '--max-semi-space-size=64'];

/** Short tests end before most optimized code pays off. Only Node 20 is known to accept this flag. */
const LATE_OPTIMIZATION = process.versions.node.startsWith('20.')
  ? ['--interrupt-budget=1000000']
  : [];

/** Inlining costs the optimizing compiler more than it saves in short tests, but not in long ones. */
export const FOR_SHORT_TESTS = [
  ...LARGE_YOUNG_GENERATION,
  ...LATE_OPTIMIZATION,
  '--no-turbo-inlining',
];
