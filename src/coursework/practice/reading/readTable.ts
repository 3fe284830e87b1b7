import { range } from 'd3-array';
import { formatList } from '#protocols/shared/ruleText';
import { formatWrittenBallot, isSameNotation, numberBallots } from '../../tables/ballots.ts';
import { formatAcceptor, formatAcceptors } from '../narration.ts';
import { type BallotFormat, getValues, TABLE_SIZES, type VoteTable } from '../table.ts';
import { type EntryProblem, placeEntries } from './acceptors.ts';
import type { Entry } from './entry.ts';
import { findEntries } from './findEntries.ts';

/** One entry of a pasted table, as it was written and as it was understood. */
export interface ReadEntry {
  /**
   * The name of the entry's acceptor, such as "S1". It is null if the entries could not be assigned
   * to acceptors.
   */
  readonly acceptor: string | null;
  readonly text: string;
  /**
   * How the entry was understood, such as "x at 1" or "no vote". It is null if the entry cannot be
   * read.
   */
  readonly meaning: string | null;
}

export interface ReadTable {
  readonly entries: readonly ReadEntry[];
  readonly table: VoteTable;
  readonly formatBallot: BallotFormat;
  /** Notes for the user on what was assumed or ignored when the table was read. */
  readonly notes: readonly string[];
}

export interface RefusedTable {
  readonly entries: readonly ReadEntry[];
  readonly error: string;
}

const MAX_TEXT_LENGTH = 1000;

const describeEntry = ({ text, vote, problem }: Entry, acceptor?: number): ReadEntry => ({
  acceptor: acceptor === undefined ? null : formatAcceptor(acceptor),
  text: text.replace(/\s+/g, ' '),
  meaning: problem
    ? null
    : vote
      ? `${vote.value} at ${formatWrittenBallot(vote.ballot)}`
      : 'no vote',
});

/**
 * Whether the entry is a number and a word with only a space between them. It may then be an exam
 * question's points, such as `(6 points)`, rather than a vote.
 */
const looksLikeMarks = ({ text }: Entry): boolean => /^\W*[\d.]+ +\p{L}{2,}\W*$/u.test(text);

/**
 * Returns what is wrong with an entry, on its own or in comparison with the other entries, or
 * undefined if nothing is.
 */
function findProblem(entry: Entry, entries: readonly Entry[]): string | undefined {
  const { vote, problem, order, hasPromise, label } = entry;
  if (/__\W*$/.test(entry.text))
    return 'this may be a blank for the answer; delete it, or write none';
  const isPlainVote = (other: Entry) => other.vote && /[,:;@=]| at /.test(other.text);
  if (vote && looksLikeMarks(entry) && entries.some(isPlainVote))
    return 'this may not be a vote; delete it, or write it like the others';
  const sample = entries.find((other) => other.vote)?.vote;
  if (vote && sample && !isSameNotation(vote.ballot, sample.ballot))
    return `the ballot must be written like the first one, ${formatWrittenBallot(sample.ballot)}`;
  if (vote && entries.every((other) => other.vote?.ballot.mayBeWhole ?? true))
    return `the ballot may be a whole number or have two parts; write ${vote.ballot.round} or ${vote.ballot.round}.S0`;
  if (order === 'assumed' && entries.some((other) => other.order === 'value first'))
    return 'either number may be the ballot; write ballot:value';
  if (hasPromise && !vote && !label && entries.some((other) => other.vote && !other.hasPromise))
    return 'this promise may belong to the vote beside it; write n_p=3 n_a=1 v_a=x for each acceptor, with semicolons between them';
  return problem;
}

function refuseEntry(entries: readonly Entry[], { index, problem }: EntryProblem): RefusedTable {
  const read = entries.map((entry, i) =>
    describeEntry(i === index ? { ...entry, problem } : entry),
  );
  return { entries: read, error: `Entry ${index + 1}, “${read[index]?.text}”: ${problem}.` };
}

function noteEntries(entries: readonly Entry[], acceptors: readonly number[]): string[] {
  const note = (test: (entry: Entry) => unknown, say: (who: string) => string): string[] => {
    const found = acceptors.filter((_, i) => test(entries[i] as Entry));
    return found.length > 0 ? [say(formatAcceptors(found))] : [];
  };
  return [
    ...note(
      ({ isEmpty }) => isEmpty,
      (who) => `An empty cell is read as no vote (${who}).`,
    ),
    ...note(
      ({ ballotWithoutValue }) => ballotWithoutValue,
      (who) => `A number without a value is read as no vote (${who}).`,
    ),
    ...note(
      ({ order }) => order === 'assumed',
      (who) => `Of two numbers, the first is read as the ballot (${who}).`,
    ),
    ...note(
      ({ form, vote, label }) => form === 'bare pair' && vote && !label,
      () => 'The number before each value is read as its ballot.',
    ),
    ...note(
      ({ hasPromise }) => hasPromise,
      () => 'Promises are not checked: the answer is only about the votes.',
    ),
  ];
}

function noteSimilarValues(table: VoteTable): string[] {
  const values = getValues(table);
  const fold = (value: string): string => value.normalize('NFKC').toLowerCase();
  return [...new Set(values.map(fold))].flatMap((folded) => {
    const alike = values.filter((value) => fold(value) === folded);
    if (alike.length < 2) return [];
    const how = alike.every((value) => value.toLowerCase() === folded)
      ? 'case'
      : 'case or typeface';
    return `${formatList(alike)} differ only in ${how}, and are read as different values.`;
  });
}

/**
 * Reads a table of votes that the user typed or pasted. Anything ambiguous is either refused, or
 * read in one way and mentioned in the notes.
 */
export function readTable(text: string): ReadTable | RefusedTable {
  if (text.length > MAX_TEXT_LENGTH)
    return { entries: [], error: `A table has at most ${MAX_TEXT_LENGTH} characters.` };
  const found = findEntries(text);
  if (typeof found === 'string') return { entries: [], error: found };
  const { entries } = found;
  for (const [index, entry] of entries.entries()) {
    const problem = findProblem(entry, entries);
    if (problem) return refuseEntry(entries, { index, problem });
  }
  const placement = placeEntries(entries);
  if ('problem' in placement) return refuseEntry(entries, placement);
  const { acceptors } = placement;
  const size = Math.max(-1, ...acceptors) + 1;
  // The entries are counted rather than the acceptors, because too few entries leave too much open,
  // even if their numbers are high enough.
  if (!TABLE_SIZES.includes(entries.length))
    return {
      entries: entries.map((entry, i) => describeEntry(entry, acceptors[i])),
      error: `A table has 3 to 5 entries, one per acceptor. This one has ${entries.length}.`,
    };

  const columns = range(size).map(
    (acceptor): Entry =>
      entries[acceptors.indexOf(acceptor)] ?? { text: '', label: null, vote: null },
  );
  const ballots = columns.flatMap(({ vote }) => vote?.ballot ?? []);
  const { toNumber, formatBallot, note } = numberBallots(ballots, size);
  const table = columns.map(({ vote }) => vote && { ...vote, ballot: toNumber(vote.ballot) });
  const notes = [
    ...new Set(found.notes),
    ...placement.notes,
    ...noteEntries(entries, acceptors),
    ...noteSimilarValues(table),
    ...(note ? [note] : []),
  ];
  return { entries: columns.map(describeEntry), table, formatBallot, notes };
}
