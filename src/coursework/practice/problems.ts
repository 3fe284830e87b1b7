import { CHANGES, type Change } from './changes.ts';
import type { NextProblem } from './nextProblems.ts';
import { generateNextProblem } from './nextSeries.ts';
import { generateReleasedNextProblem } from './releasedNextSeries.ts';
import { SERIES_LENGTH } from './series.ts';
import type { VoteTable } from './table.ts';
import { FIRST_HARD_POSITION, generateTable } from './tableProblems.ts';

export const PROBLEM_KINDS = ['table', 'next', 'change'] as const;
export type ProblemKind = (typeof PROBLEM_KINDS)[number];

export type Problem = {
  /**
   * The problem's id, as used in its link: `table-SEED-POSITION` (`table4-…` for a fixed size),
   * `next2-SEED-POSITION` or `change-ID`.
   */
  readonly id: string;
  /** The id of the following problem, or null at the end of the list of changes to Paxos. */
  readonly nextId: string | null;
  /** The problem's position in its series, counted from 1. */
  readonly position: number;
} & (
  | { readonly kind: 'table'; readonly table: VoteTable }
  | { readonly kind: 'next'; readonly situation: NextProblem }
  // A null change marks the end of the list.
  | { readonly kind: 'change'; readonly change: Change | null }
);

export const SEED_LIMIT = 1_000_000;

/**
 * The name of the current generator of "What happens next?" problems, with which the ids of new
 * problems begin. Older links use the generator `next`.
 */
const NEXT_GENERATOR = 'next2';

const GENERATED_ID = /^(next2?|table([345])?)-(\d{1,6})-([1-9]\d?)$/;

export const END_OF_CHANGES = 'change-end';

export const getChangeId = (change: Change | undefined): string =>
  change ? `change-${change.id}` : END_OF_CHANGES;

export const getFirstProblemId = (kind: ProblemKind, seed: number, size?: number): string =>
  kind === 'change'
    ? getChangeId(CHANGES[0])
    : `${kind === 'next' ? NEXT_GENERATOR : kind}${size ?? ''}-${seed}-1`;

/** Parses the id of a generated problem. Returns null for any other text. */
function parseId(
  id: string,
): { name: string; size: number; seed: number; position: number } | null {
  const [, name, fixedSize, seed, number] = GENERATED_ID.exec(id) ?? [];
  const position = Number(number);
  if (!name || position > SERIES_LENGTH) return null;
  const size = Number(fixedSize ?? (position <= 8 ? 3 : position <= 12 ? 4 : 5));
  return { name, size, seed: Number(seed), position };
}

/**
 * Returns a key that is equal for all ids of the same problem, such as `table-4821-1` and
 * `table3-4821-1`.
 */
export function getProblemKey(id: string): string {
  const parts = parseId(id);
  if (!parts) return id;
  const { name, size, seed, position } = parts;
  return `${name === 'table' ? name + size : name}-${seed}-${position}`;
}

/** Returns the practice problem with this id, or null if there is none. */
export function findProblem(id: string): Problem | null {
  if (id === END_OF_CHANGES)
    return { id, nextId: null, position: CHANGES.length + 1, kind: 'change', change: null };
  const index = CHANGES.findIndex((change) => id === getChangeId(change));
  const change = CHANGES[index];
  if (change) {
    const nextId = getChangeId(CHANGES[index + 1]);
    return { id, nextId, position: index + 1, kind: 'change', change };
  }
  const parts = parseId(id);
  if (!parts) return null;
  const { name, size, seed, position } = parts;
  // The next series starts with its hard problems.
  const nextId =
    position < SERIES_LENGTH
      ? `${name}-${seed}-${position + 1}`
      : `${name === 'next' ? NEXT_GENERATOR : name}-${(seed + 1) % SEED_LIMIT}-${FIRST_HARD_POSITION}`;
  if (id.startsWith('table'))
    return { id, nextId, position, kind: 'table', table: generateTable(size, seed, position) };
  const generate = name === NEXT_GENERATOR ? generateNextProblem : generateReleasedNextProblem;
  return { id, nextId, position, kind: 'next', situation: generate(seed, position) };
}
