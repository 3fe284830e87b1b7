import { test } from 'vitest';

/**
 * Checks `count` seeds as two tests, one in each tier. No seed runs in both.
 * @param check called with 0, 1, …: the offset from the scenario's own seed
 * @param fast how many of them run in the fast tier
 */
export function testSeeds(
  title: string,
  count: number,
  check: (offset: number) => void,
  fast = Math.max(1, Math.floor(count / 10)),
): void {
  const register = (from: number, to: number, tags: string[]) => {
    if (from >= to) return;
    test(`${title}, seeds ${from + 1} to ${to}`, { tags }, () => {
      for (let offset = from; offset < to; offset++) check(offset);
    });
  };
  register(0, fast, []);
  register(fast, count, ['slow']);
}
