/** The share of each slow sweep that runs. `.ci/run` lowers it, and everything else runs at full depth. */
export const TEST_SCALE: number = Number(process.env.TEST_SCALE ?? 1);

if (!(TEST_SCALE > 0 && TEST_SCALE <= 1))
  throw new Error('TEST_SCALE must be above 0 and at most 1.');

const GOLDEN_RATIO = (1 + Math.sqrt(5)) / 2;

/** Scales the size of a sweep. */
export function scaleCount(fullCount: number, scale: number = TEST_SCALE): number {
  return Math.ceil(fullCount * scale);
}

/**
 * A fixed, evenly spread share of the cases, which includes the first. Their gaps are irregular,
 * because every sixth case of a cross product could have the same server or the same fault.
 */
export function sampleCases<T>(cases: readonly T[], scale: number = TEST_SCALE): T[] {
  return cases.filter((_, index) => (index * GOLDEN_RATIO) % 1 < scale);
}

/** Scales a count that shows that a sweep was not trivial. A small sample varies more, so it needs half its share. */
export function scaleMinimum(fullMinimum: number, scale: number = TEST_SCALE): number {
  return scale === 1 ? fullMinimum : (fullMinimum * scale) / 2;
}
