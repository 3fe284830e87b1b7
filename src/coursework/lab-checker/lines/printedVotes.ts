import { type Field, VOTES } from './fieldNames.ts';
import {
  isPrintedNull,
  type PrintedEntry,
  parseEntryValue,
  parseLoggedValue,
} from './printedEntries.ts';
import { findUnprintedClass, formatPrintedBallot, parsePrintedBallot } from './printedStruct.ts';

/** A vote in the shape that the JSON trace format uses. */
interface JsonVote {
  readonly ballot: unknown;
  readonly value: unknown;
  readonly slot?: string | undefined;
  readonly decided?: boolean;
}

function toVote(given: string, value: string | undefined): JsonVote {
  const text = formatPrintedBallot(given);
  const ballot = /\d/.test(text) ? parsePrintedBallot(given) : null;
  // In later rounds a null may be a field that is not in use, so it says nothing about the value.
  const isUnset = /^\D*0+(?!\d)/.test(text) && (value === '' || isPrintedNull(value ?? ''));
  return { ballot, value: isUnset ? null : parseLoggedValue(value) };
}

/**
 * Reads the vote that a single-slot promise reports. The promise may report a decided value instead
 * of a vote.
 */
export function readVote(ballot: string, value: string | undefined, isChosen: boolean): JsonVote {
  const vote = toVote(ballot, value);
  const hasOnlyValue = vote.ballot === null && vote.value !== undefined;
  return { ...vote, decided: isChosen && hasOnlyValue };
}

/**
 * Reads the votes that a promise reports in a printed log. Returns undefined if any of them cannot
 * be read, which is different from reporting no votes.
 */
export function readVotes(
  text: string,
  log: readonly PrintedEntry[],
  hasSlot: boolean,
): JsonVote[] | undefined {
  const hasUnreadText = log.length === 0 && !isEmptyLog(text);
  if (hasUnreadText || findUnprintedClass(text)) return undefined;
  const votes: JsonVote[] = [];
  for (const entry of log) {
    const { slot, isChosen } = entry;
    const vote = toVote(entry.ballot ?? '', entry.value);
    const lacksBallot = vote.ballot === null;
    if (lacksBallot && isUnused(entry)) continue;
    const lacksSlot = slot === undefined && !hasSlot;
    if (lacksSlot || (lacksBallot && !isChosen)) return undefined;
    const isChosenNull = lacksBallot && isPrintedNull(entry.value ?? '');
    const isNoOp = isChosenNull || parseEntryValue(entry) === null;
    votes.push({ slot, decided: isChosen, ballot: vote.ballot, value: isNoOp ? null : vote.value });
  }
  return votes;
}

/**
 * Whether a printed log is an empty collection, or one that holds only nulls. A class may wrap the
 * collection.
 */
function isEmptyLog(text: string): boolean {
  const withoutNulls = text.replace(/\b(\d+=)?null(, )?/g, '');
  return /\[\]|\{\}|^[\w.$]*\(\)$/.test(withoutNulls);
}

/**
 * Whether a log entry is accepted or chosen, but its value could not be read. Such a vote would
 * seem to agree with any proposal.
 */
export const lacksValue = (entry: PrintedEntry): boolean =>
  entry.value === undefined && !isUnused(entry);

function isUnused({ status, isChosen, value }: PrintedEntry): boolean {
  if (status !== undefined) return status === 'EMPTY' || status === 'CLEARED';
  return !isChosen && isPrintedNull(value ?? '');
}

/**
 * Whether the field holds a collection of votes. Its name is not enough, because a field such as
 * `accepted` may also be a flag or a count.
 */
export function holdsVotes([name, text]: Field): boolean {
  const isOneWord = /^-?[\w.]*$/.test(text) || isPrintedNull(text);
  return VOTES.test(name) && !isOneWord;
}
