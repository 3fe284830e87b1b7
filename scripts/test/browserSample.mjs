// Chooses the browser tests of `.ci/run` by a rule, so that no list of titles has to be kept.
import { createHash } from 'node:crypto';
import { basename } from 'node:path';
import { groups, sort } from 'd3-array';

/** @typedef {import('@playwright/test/reporter').TestCase} TestCase */
/** @typedef {import('@playwright/test/reporter').Suite} Suite */
/** @typedef {import('@playwright/test/reporter').TestRun} TestRun */

/** A test with this tag is in every sample. */
const ALWAYS_TAG = '@ci';

/** Further cases of a loop cost as much as another test, and show less. */
const MAX_CASES_OF_LOOP = 2;

/** A Playwright reporter that excludes all but the share `TEST_SCALE` of each file. */
export default class BrowserSample {
  /** @param {{ suite: Suite, testRun: TestRun }} run */
  async preprocess({ suite, testRun }) {
    const tests = suite.allTests();
    const sample = new Set(sampleTests(tests, Number(process.env.TEST_SCALE ?? 1)));
    for (const test of tests) if (!sample.has(test)) testRun.exclude(test);
  }

  printsToStdio() {
    return false;
  }
}

/**
 * Each file gives its tagged tests, and then others until it has given its share, rounded up.
 * @param {TestCase[]} tests
 * @param {number} scale
 * @returns {TestCase[]}
 */
export function sampleTests(tests, scale) {
  if (scale === 1) return tests;
  return groups(tests, ({ location }) => location.file).flatMap(([, inFile]) => {
    const tagged = inFile.filter(({ tags }) => tags.includes(ALWAYS_TAG));
    const others = inFile.filter((test) => !tagged.includes(test));
    const missingCount = Math.max(0, Math.ceil(inFile.length * scale) - tagged.length);
    return [...tagged, ...rankTests(others, tagged).slice(0, missingCount)];
  });
}

/**
 * Tests are ranked by a hash of their titles, so that adding one hardly changes the sample. A loop
 * gets its second case only after every other declaration has had its first.
 * @param {TestCase[]} tests
 * @param {TestCase[]} taken these count as cases of their loops
 * @returns {TestCase[]}
 */
function rankTests(tests, taken) {
  const declarations = groups(
    [...taken, ...sort(tests, hashTitle)],
    ({ location }) => location.line,
  );
  const turns = declarations.flatMap(([, cases]) =>
    cases.slice(0, MAX_CASES_OF_LOOP).map((test, turn) => ({ test, turn })),
  );
  return sort(turns, ({ turn }) => turn)
    .map(({ test }) => test)
    .filter((test) => !taken.includes(test));
}

/**
 * @param {TestCase} test
 * @returns {string}
 */
function hashTitle(test) {
  // A file keeps its sample when it moves to another folder.
  const titles = test
    .titlePath()
    .map((title) => (title.endsWith('.spec.ts') ? basename(title) : title));
  return createHash('sha256').update(titles.join('\n')).digest('hex');
}
