import { range, sort } from 'd3-array';
import { parseSampleNumber, takeTenth } from '../../../scripts/test/sample.ts';

/** The share of each slow sweep's seeds that runs. `.ci/run` lowers it, and everything else runs at full depth. */
export const TEST_SCALE: number = Number(process.env.TEST_SCALE ?? 1);

if (!(TEST_SCALE > 0 && TEST_SCALE <= 1))
  throw new Error('TEST_SCALE must be above 0 and at most 1.');

/** The number of the tenth that `sampleCases` takes, or null for all cases. */
const SAMPLE_NUMBER: number | null = parseSampleNumber() ?? null;

/** Whether `sampleCases` takes every case. Only then does a minimum, median or share of its cases mean anything. */
export const IS_FULL_DEPTH: boolean = SAMPLE_NUMBER === null;

const GOLDEN_RATIO = (1 + Math.sqrt(5)) / 2;

/** Scales the size of a sweep. */
export function scaleCount(fullCount: number, scale: number = TEST_SCALE): number {
  return Math.ceil(fullCount * scale);
}

/** The tenth of the cases that belongs to this run's sample, evenly spread, and at least one case. */
export function sampleCases<T>(
  cases: readonly T[],
  sampleNumber: number | null = SAMPLE_NUMBER,
): T[] {
  if (sampleNumber === null) return [...cases];
  return pick(cases, takeTenth(listSpreadIndices(cases.length), sampleNumber));
}

/** At most `count` of the cases, evenly spread, and the same in every sample. */
export function spreadCases<T>(cases: readonly T[], count: number): T[] {
  return pick(cases, listSpreadIndices(cases.length).slice(0, count));
}

/** Scales a count that shows that a sweep of `scaleCount` runs was not trivial. A small sweep varies more, so it needs half its share. */
export function scaleMinimum(fullMinimum: number, scale: number = TEST_SCALE): number {
  return scale === 1 ? fullMinimum : (fullMinimum * scale) / 2;
}

/**
 * The indices of a list, ordered so that any stretch of them is spread over the whole list. Its gaps are
 * irregular, because every tenth case of a cross product could have the same server or the same fault.
 */
function listSpreadIndices(length: number): number[] {
  return sort(range(length), (index) => (index * GOLDEN_RATIO) % 1);
}

function pick<T>(cases: readonly T[], indices: number[]): T[] {
  const picked = new Set(indices);
  return cases.filter((_, index) => picked.has(index));
}
