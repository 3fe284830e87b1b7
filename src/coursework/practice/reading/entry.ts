import { ROLE } from '../../tables/names.ts';
import { simplify } from '../../tables/text.ts';
import {
  EXPECTED_VOTE,
  findField,
  isNoVote,
  readVote,
  type VoteReading,
} from '../../tables/vote.ts';

/** What a pasted table of votes says about one acceptor. */
export interface Entry extends VoteReading {
  /** The entry's text, as the user wrote it. */
  readonly text: string;
  /** The acceptor's name, if it has one. */
  readonly label: string | null;
}

/** The entries found in a pasted table, with notes for the user on how the text was interpreted. */
export interface Entries {
  readonly entries: readonly Entry[];
  readonly notes: readonly string[];
}

const WORD = String.raw`\p{L}[\p{L}\p{N}_]*`;
/**
 * Matches text that is clearly an acceptor's name even without a colon after it, such as `S1`, `A`
 * or `Acceptor 1`.
 */
const OBVIOUS_NAME = String.raw`${ROLE} #?[\p{L}\p{N}_]+|\p{L}+[_-]?\p{N}+|\p{Lu}`;

/**
 * Patterns for an entry that begins with an acceptor's name. Each captures the name and the rest of
 * the entry.
 */
const LABELS = [
  new RegExp(String.raw`^(${OBVIOUS_NAME}|${WORD}(?: #?\d+)?) ?[:=]\s*(.*)$`, 'su'),
  new RegExp(String.raw`^(${OBVIOUS_NAME})(?: - |\s*[,;|][\s,;|]*|\s+|(?=\())(.*)$`, 'su'),
  /^(\d+)(?:[:.)]?\s+| ?[:,;|] ?(?=\())(\(.*|[^:]+(?::| at ).*)$/s,
];

export const isObviousName = (text: string): boolean =>
  new RegExp(`^(?:${OBVIOUS_NAME})$`, 'u').test(text);

/** Reads all of `written` as one acceptor: a vote, with or without a name before it. */
export function readEntry(written: string): Entry {
  const text = written.trim();
  const simple = simplify(text)
    .replace(/^(?:and|&) /, '')
    .replace(/(?<=[^\s.,;]) ?[.,;]$/, '');
  const plain: Entry = { text, label: null, ...readVote(simple) };
  if (!plain.problem) return plain;
  const labelled = LABELS.flatMap((pattern): Entry[] => {
    const [, label, rest = ''] = pattern.exec(simple) ?? [];
    if (!label || isNoVote(label.replace(/ .*/, '')) || (label[1] && findField(label))) return [];
    return [{ text, label, ...readVote(rest) }];
  });
  // In `S1⇥⇥`, trimming the text has also removed its empty cells.
  if (isObviousName(simple) && /\S *\t\s*$/.test(written))
    return { text, label: simple, ...readVote('') };
  return (
    labelled.find(({ problem }) => !problem) ??
    labelled.find(
      ({ problem, label }) => problem !== EXPECTED_VOTE || isObviousName(label ?? ''),
    ) ??
    plain
  );
}
