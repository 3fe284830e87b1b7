/** Something of each run of a comparison: that of the upper run, and that of the lower. */
export type Pair<T> = readonly [upper: T, lower: T];

export const mapPair = <T, U>(
  [upper, lower]: Pair<T>,
  map: (own: T, other: T, side: 0 | 1) => U,
): Pair<U> => [map(upper, lower, 0), map(lower, upper, 1)];

export const getOtherSide = (side: 0 | 1): 0 | 1 => (side === 0 ? 1 : 0);
