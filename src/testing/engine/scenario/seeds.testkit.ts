import { test } from 'vitest';
import { TEST_SCALE } from '../../lib/scale.testkit.ts';

/**
 * Declares tests that together check `count` seeds, with one test in each tier (fast, slow and
 * soak). No seed runs twice.
 * @param check called with 0, 1, …, which is the offset from the scenario's own seed
 * @param fast how many of the seeds run in the fast tier. With under twenty seeds the default is
 *   none, because such tests have long runs.
 */
export function testSeeds(
  title: string,
  count: number,
  check: (offset: number) => void | Promise<void>,
  fast = Math.floor(count / 20),
): void {
  const register = (from: number, to: number, tags: string[]) => {
    if (from >= to) return;
    test(`${title}, seeds ${from + 1} to ${to}`, { tags }, async () => {
      for (let offset = from; offset < to; offset++) await check(offset);
    });
  };
  // Only the longest runs have so few seeds that a sample rounds them down to none.
  const sampled = fast + Math.floor((count - fast) * TEST_SCALE);
  register(0, fast, []);
  register(fast, sampled, ['slow']);
  register(sampled, count, ['slow', 'soak']);
}
