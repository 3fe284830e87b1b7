import { range } from 'd3-array';
import { formatList } from '#protocols/shared/ruleText';
import { getNumbers, toKey } from '../../tables/names.ts';
import { formatAcceptor, formatAcceptors } from '../narration.ts';
import { TABLE_SIZES } from '../table.ts';
import type { Entry } from './entry.ts';

/** The assignment of a pasted table's entries to acceptors. */
export interface Placement {
  /** For each entry, the index of its acceptor. An acceptor may have no entry. */
  readonly acceptors: readonly number[];
  readonly notes: readonly string[];
}

export interface EntryProblem {
  readonly index: number;
  readonly problem: string;
}

const MAX_SIZE = Math.max(...TABLE_SIZES);
export const NOT_AN_ACCEPTOR =
  /^(?:slot|instance|index|proposer|ballot|round|step|time)(?!\p{L})/iu;

export function placeEntries(entries: readonly Entry[]): Placement | EntryProblem {
  // Beside `1: (1, x)`, the 3 of `3: none` is an acceptor too.
  const hasBareNumbers = entries.some(
    ({ label, form }) => /^\d+$/.test(label ?? '') && form !== 'fields',
  );
  const labels = entries.map(
    ({ label, ballotWithoutValue }) => label ?? ((hasBareNumbers && ballotWithoutValue) || null),
  );
  const numbers = getNumbers(labels);
  const known = numbers.filter((number) => number !== null);
  const isNumbered = known.length === entries.length;
  const isConsecutive = Math.max(...known) - Math.min(...known) < known.length;
  // Numbers such as 7001, 7002 and 7003 do not count the acceptors.
  const first =
    isConsecutive && Math.max(...known) > MAX_SIZE ? Math.min(...known) : Math.min(1, ...known);
  const isTitle = labels.slice(1).every((it) => !it) && numbers[0] === null && !entries[0]?.isEmpty;
  const isInOrder = labels.every((label, i) => !label || numbers[i] === first + i);

  function findProblem(label: string | null, i: number): string | null {
    if (!label)
      return isTitle || isInOrder
        ? null
        : 'expected a name before it, as the others have, and one vote for each name';
    if (NOT_AN_ACCEPTOR.test(label) && !isTitle)
      return 'expected an acceptor’s name before the vote';
    if (numbers[i] === null && known.length > 1)
      return 'expected a numbered name, as the others have';
    if (hasBareNumbers && numbers[i] !== first + i)
      return `the ${label} may be an acceptor or a promise; write S${label} or n_p=${label}`;
    const isSame = (other: string | null, at: number): boolean =>
      isNumbered ? numbers[at] === numbers[i] : toKey(other ?? '') === toKey(label);
    if (labels.slice(0, i).some(isSame))
      return `${label} is listed twice; keep only its latest vote`;
    return isNumbered && (numbers[i] ?? 0) - first >= MAX_SIZE && entries.length <= MAX_SIZE
      ? `a table has at most ${MAX_SIZE} acceptors`
      : null;
  }

  for (const [index, label] of labels.entries()) {
    const problem = findProblem(label, index);
    if (problem) return { index, problem };
  }
  const acceptors = isNumbered ? known.map((number) => number - first) : range(entries.length);
  const size = Math.max(-1, ...acceptors) + 1;
  const missing = range(size).filter((acceptor) => !acceptors.includes(acceptor));
  const names = labels.filter((label) => label !== null);
  const isRenamed = names.some((name, i) => !toKey(name).endsWith(`${(acceptors[i] ?? 0) + 1}`));
  const notes = [];
  if (isRenamed && names.length === entries.length)
    notes.push(`${formatList(names)} are shown as ${formatList(acceptors.map(formatAcceptor))}.`);
  if (missing.length > 0)
    notes.push(
      `${formatAcceptors(missing)} ${missing.length > 1 ? 'have' : 'has'} no entry, which is read as no vote. That makes ${size} acceptors.`,
    );
  return { acceptors, notes };
}
