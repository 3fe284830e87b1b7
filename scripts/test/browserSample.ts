// Chooses the browser tests of `.ci/run` by a rule, so that no list of titles has to be kept.
import { createHash } from 'node:crypto';
import { basename } from 'node:path';
import type { Suite, TestCase, TestRun } from '@playwright/test/reporter';
import { sort } from 'd3-array';
import { parseSampleNumber, takeTenth } from './sample.ts';

/** A test with this tag is in every sample. */
const ALWAYS_TAG = '@ci';

/** A Playwright reporter that excludes the tests outside the sample `TEST_SAMPLE`, if that is set. */
export default class BrowserSample {
  async preprocess({ suite, testRun }: { suite: Suite; testRun: TestRun }) {
    const sampleNumber = parseSampleNumber();
    if (sampleNumber === undefined) return;
    const tests = suite.allTests();
    const sample = new Set(sampleTests(tests, sampleNumber));
    for (const test of tests) if (!sample.has(test)) testRun.exclude(test);
  }

  printsToStdio() {
    return false;
  }
}

/**
 * The tagged tests, and a tenth of the others from all files together. Those are ordered by a hash of
 * their titles, so that each tenth mixes the files and a new test hardly changes it.
 */
export function sampleTests(tests: TestCase[], sampleNumber: number): TestCase[] {
  const tagged = tests.filter(({ tags }) => tags.includes(ALWAYS_TAG));
  const others = tests.filter((test) => !tagged.includes(test));
  return [...tagged, ...takeTenth(sort(others, hashTitle), sampleNumber)];
}

function hashTitle(test: TestCase): string {
  // A file keeps its sample when it moves to another folder.
  const titles = test
    .titlePath()
    .map((title) => (title.endsWith('.spec.ts') ? basename(title) : title));
  return createHash('sha256').update(titles.join('\n')).digest('hex');
}
