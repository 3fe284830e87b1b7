import { readFileSync } from 'node:fs';
import type { TestSpecification } from 'vitest/node';
import { BaseSequencer } from 'vitest/node';

export type TestFile = TestSpecification;

/**
 * Runs the files that need a DOM first, and then the others. Within each group the files with long
 * tests come first, so that no core is idle at the end.
 */
export class EnvironmentSequencer extends BaseSequencer {
  override async sort(files: TestFile[]): Promise<TestFile[]> {
    const ranked = (await super.sort(files)).map((file) => ({ file, rank: getRank(file) }));
    return ranked.sort((a, b) => a.rank - b.rank).map(({ file }) => file);
  }
}

/** Without times from an earlier run Vitest goes by size, but the longest tests are in short files. */
const LONG_TESTS = /\.slow\.test\.|'slow'|testSeeds|testCases/;

function getRank({ moduleId }: TestFile): number {
  const source = readFileSync(moduleId, 'utf8');
  const needsDom = source.includes('@vitest-environment happy-dom');
  const isLong = LONG_TESTS.test(moduleId) || LONG_TESTS.test(source);
  return (needsDom ? 0 : 2) + (isLong ? 0 : 1);
}
