import type { RunnerTestFile } from 'vitest';
import { TestRunner } from 'vitest';

/** Tags every test of a `*.slow.test.ts` file as slow, so that one run of Vitest finds all slow tests. */
export default class SlowFileRunner extends TestRunner {
  override onCollectStart(file: RunnerTestFile): void {
    if (file.name.includes('.slow.test.')) file.tags = [...(file.tags ?? []), 'slow'];
    super.onCollectStart(file);
  }
}
