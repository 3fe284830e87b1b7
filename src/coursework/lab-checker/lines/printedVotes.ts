import { type Field, VOTES } from './fieldNames.ts';
import {
  isPrintedNull,
  type PrintedEntry,
  parseEntryValue,
  parseLoggedValue,
} from './printedEntries.ts';
import { findUnprintedClass, formatPrintedBallot, parsePrintedBallot } from './printedStruct.ts';

/** A vote as the JSON format has it. */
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

/** Reads the vote of a promise for one slot, which may report a decision in its place. */
export function readVote(ballot: string, value: string | undefined, isChosen: boolean): JsonVote {
  const vote = toVote(ballot, value);
  const hasOnlyValue = vote.ballot === null && vote.value !== undefined;
  return { ...vote, decided: isChosen && hasOnlyValue };
}

/** Returns undefined if any of them cannot be read, which is not the same as having none. */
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

/** An empty collection, or one that holds only nulls. A class may wrap it. */
function isEmptyLog(text: string): boolean {
  const withoutNulls = text.replace(/\b(\d+=)?null(, )?/g, '');
  return /\[\]|\{\}|^[\w.$]*\(\)$/.test(withoutNulls);
}

/** Such a vote would seem to agree with any proposal. */
export const lacksValue = (entry: PrintedEntry): boolean =>
  entry.value === undefined && !isUnused(entry);

function isUnused({ status, isChosen, value }: PrintedEntry): boolean {
  if (status !== undefined) return status === 'EMPTY' || status === 'CLEARED';
  return !isChosen && isPrintedNull(value ?? '');
}

/** A field such as `accepted` may also be a flag or a count, which holds no votes. */
export function holdsVotes([name, text]: Field): boolean {
  const isOneWord = /^-?[\w.]*$/.test(text) || isPrintedNull(text);
  return VOTES.test(name) && !isOneWord;
}
