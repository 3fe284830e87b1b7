import { range, sort } from 'd3-array';
import { parseSampleNumber, takeTenth } from '../../../scripts/test/sample.ts';

/**
 * The fraction of its seeds that each slow randomized test runs. It is 1 by default, and `.ci/run`
 * lowers it.
 */
export const TEST_SCALE: number = Number(process.env.TEST_SCALE ?? 1);

if (!(TEST_SCALE > 0 && TEST_SCALE <= 1))
  throw new Error('TEST_SCALE must be above 0 and at most 1.');

/**
 * Which of the ten rotating samples of the slow tests is running, or null if all cases run.
 * `sampleCases` takes the matching tenth of its cases.
 */
const SAMPLE_NUMBER: number | null = parseSampleNumber() ?? null;

/**
 * Whether `sampleCases` returns every case rather than a sample. Only then may a test check a
 * minimum, median or share over those cases.
 */
export const IS_FULL_DEPTH: boolean = SAMPLE_NUMBER === null;

const GOLDEN_RATIO = (1 + Math.sqrt(5)) / 2;

/**
 * Returns how many of `fullCount` generated cases a slow test should run at this scale, rounded up.
 */
export function scaleCount(fullCount: number, scale: number = TEST_SCALE): number {
  return Math.ceil(fullCount * scale);
}

/**
 * Returns the tenth of the cases that belongs to this test run's sample, or all cases if there is
 * no sample. The tenth is spread evenly over the list, and has at least one case.
 */
export function sampleCases<T>(
  cases: readonly T[],
  sampleNumber: number | null = SAMPLE_NUMBER,
): T[] {
  if (sampleNumber === null) return [...cases];
  return pick(cases, takeTenth(listSpreadIndices(cases.length), sampleNumber));
}

/**
 * Returns at most `count` of the cases, spread evenly over the list. Unlike `sampleCases`, it picks
 * the same ones in every test run.
 */
export function spreadCases<T>(cases: readonly T[], count: number): T[] {
  return pick(cases, listSpreadIndices(cases.length).slice(0, count));
}

/**
 * Scales a threshold, such as the least number of elections that shows that a test's random runs
 * were not trivial, to match `scaleCount`. Fewer runs vary more, so below full scale only half of
 * the proportional count is required.
 */
export function scaleMinimum(fullMinimum: number, scale: number = TEST_SCALE): number {
  return scale === 1 ? fullMinimum : (fullMinimum * scale) / 2;
}

/**
 * Returns the indices of a list, in an order in which any consecutive range of them is spread over
 * the whole list. The gaps are irregular, because every tenth case of a cross product could have
 * the same server or the same fault.
 */
function listSpreadIndices(length: number): number[] {
  return sort(range(length), (index) => (index * GOLDEN_RATIO) % 1);
}

function pick<T>(cases: readonly T[], indices: number[]): T[] {
  const picked = new Set(indices);
  return cases.filter((_, index) => picked.has(index));
}
