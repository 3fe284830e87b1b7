import { keyedHash, randomIntBetween } from '#lib/random';

export const SERIES_LENGTH = 30;
export const VALUE_NAMES = ['Ann', 'Bob', 'Cat'] as const;

/** One attempt at generating a problem. */
export interface Draw<P> {
  /** From 1. Later problems are harder. */
  readonly position: number;
  /** The answer that the problem must have. Every four problems have two of each. */
  readonly isYes: boolean;
  readonly earlier: readonly P[];
  /** False after many attempts, when few problems are left and an easier one will do. */
  readonly isStrict: boolean;
  int(low: number, high: number): number;
  shuffle<T>(items: readonly T[]): T[];
}

const STRICT_ATTEMPTS = 300;
const ANSWER_PATTERNS = [0b0011, 0b0101, 0b0110, 0b1001, 0b1010, 0b1100];

const generated = new Map<string, unknown[]>();

/** A problem depends on those before it, so that it repeats none. `make` returns null to try again. */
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
