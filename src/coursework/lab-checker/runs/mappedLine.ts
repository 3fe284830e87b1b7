import type { LogStatement } from './statement.ts';

/**
 * Returns the number of the line that best illustrates the user's mappings of message and field
 * names. Returns null if no line uses a mapping.
 */
export function findMappedLine(statements: readonly LogStatement[]): number | null {
  let best: number | null = null;
  let bestScore = 0;
  for (const statement of statements) {
    const score = rate(statement);
    if (score <= bestScore) continue;
    best = statement.line;
    bestScore = score;
  }
  return best;
}

function rate({ reading, value, votes }: LogStatement): number {
  if (!reading) return 0;
  const mappings = reading.mappedParts.length + Number(reading.isKindMapped);
  const showsValue = value !== null || Boolean(votes?.length);
  return showsValue ? 2 * mappings : mappings;
}
