import { test } from 'vitest';

/**
 * Declares a test of generated cases in both tiers: the fast tier checks a thirtieth of `count`, and
 * the slow tier all of them.
 * @param check called with the number of cases to check
 */
export function testCases(
  title: string,
  count: number,
  check: (count: number) => void | Promise<void>,
): void {
  const few = Math.ceil(count / 30);
  test(`${title} (${few} of ${count} cases)`, () => check(few));
  test(`${title} (all ${count} cases)`, { tags: ['slow'] }, () => check(count));
}
