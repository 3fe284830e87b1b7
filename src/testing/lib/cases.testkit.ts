import { test } from 'vitest';
import { scaleCount } from './scale.testkit.ts';

/**
 * Declares a test of generated cases twice, for the fast and the slow test tier. The fast tier
 * checks a thirtieth of `count`, and the slow tier checks `count` times `TEST_SCALE`.
 * @param check called with the number of cases to check
 */
export function testCases(
  title: string,
  count: number,
  check: (count: number) => void | Promise<void>,
): void {
  const few = Math.round(count / 30);
  if (few > 0) test(`${title} (${few} of ${count} cases)`, () => check(few));
  const many = scaleCount(count);
  test(`${title} (${many} of ${count} cases)`, { tags: ['slow'] }, () => check(many));
}
