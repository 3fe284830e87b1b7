import { keyedHash, randomIntBetween } from '#lib/random';

export const SERIES_LENGTH = 30;
export const VALUE_NAMES = ['Ann', 'Bob', 'Cat'] as const;

/** The inputs and the random number source for one attempt at generating a practice problem. */
export interface Draw<P> {
  /** The problem's position in its series, counted from 1. Later problems are harder. */
  readonly position: number;
  /**
   * Whether the problem's answer must be yes. Each group of four problems has two with yes and two
   * with no.
   */
  readonly isYes: boolean;
  readonly earlier: readonly P[];
  /**
   * Whether the generator should apply its strictest criteria. It becomes false after many failed
   * attempts, when few problems are left and an easier one will do.
   */
  readonly isStrict: boolean;
  int(low: number, high: number): number;
  shuffle<T>(items: readonly T[]): T[];
}

const STRICT_ATTEMPTS = 300;
const ANSWER_PATTERNS = [0b0011, 0b0101, 0b0110, 0b1001, 0b1010, 0b1100];

const generated = new Map<string, unknown[]>();

/**
 * Returns the problem at a position in a series, generating and caching the earlier ones first.
 * Each problem depends on those before it, so that it repeats none of them.
 * @param make generates a problem, or returns null to try again
 */
export function getFromSeries<P>(
  series: string,
  position: number,
  make: (draw: Draw<P>) => P | null,
): P {
  const earlier = (generated.get(series) ?? []) as P[];
  generated.set(series, earlier);
  for (let attempt = 0; earlier.length < position; attempt++) {
    const index = earlier.length;
    const pattern = ANSWER_PATTERNS[keyedHash(series, index >> 2) % ANSWER_PATTERNS.length] ?? 0;
    let draws = 0;
    const next = (): number => keyedHash(series, index, attempt, draws++);
    const problem = make({
      position: index + 1,
      isYes: (pattern >> (index % 4)) % 2 === 1,
      earlier,
      isStrict: attempt < STRICT_ATTEMPTS,
      int: (low, high) => randomIntBetween(next(), low, high),
      shuffle: (items) =>
        items
          .map((item) => ({ item, order: next() }))
          .sort((a, b) => a.order - b.order)
          .map(({ item }) => item),
    });
    if (problem === null) continue;
    earlier.push(problem);
    attempt = -1;
  }
  return earlier[position - 1] as P;
}
