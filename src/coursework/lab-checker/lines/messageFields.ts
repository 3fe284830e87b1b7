import { findLineKind } from '../lineKinds.ts';
import {
  BALLOT,
  type Field,
  type FieldMapping,
  type FieldPart,
  findCandidates,
  findField,
  hasChosenFlag,
  listFields,
  listUnknownFields,
  SEQ,
  SHAPES,
  SLOT,
  type UnknownField,
  VALUE,
  VOTED_BALLOT,
  VOTED_VALUE,
  VOTES,
} from './fieldNames.ts';
import {
  type PrintedEntry,
  parseEntries,
  parseEntryValue,
  UNREAD_ENTRY,
  withEntryFields,
} from './printedEntries.ts';
import type { PrintedStruct } from './printedStruct.ts';
import { holdsVotes, lacksValue, readVote, readVotes } from './printedVotes.ts';
import { findOkInFields, parseOkWord } from './replyStatus.ts';

/** The Paxos content that was extracted from a message printed in a log. */
export interface MessageContent {
  /**
   * The message's parts, such as its ballot, keyed by the names that line patterns use for their
   * capture groups.
   */
  readonly parts: ReadonlyMap<string, unknown>;
  /** The message's own fields, followed by the fields of a log entry that it wraps. */
  readonly fields: readonly Field[];
  readonly ok: boolean | string | null;
  /** The log entries found in any of the message's fields. */
  readonly entries: readonly PrintedEntry[];
  /**
   * The chosen entries of a log that the message carries. Many DSLabs solutions announce decisions
   * only by sending their log, for example in heartbeats.
   */
  readonly decisions: readonly { readonly slot: string; readonly value: string | null }[];
  readonly unknownFields: readonly UnknownField[];
  /** Whether the message is a promise whose votes are printed in a form that cannot be parsed. */
  readonly hasUnreadVotes: boolean;
}

const COMMAND = /Command\(|\b(Put|Get|Append)\(/;

/**
 * Extracts the ballot, slot, value, votes and other Paxos content from a printed message.
 * @param kind the kind of message, such as "promise", or an empty string if it is unknown
 */
export function readMessage(
  struct: PrintedStruct,
  kind: string,
  mapping: FieldMapping,
): MessageContent {
  const act = findLineKind(kind)?.act;
  // An entry in a promise is an earlier vote, so its ballot is not the promise's.
  const fields = (act === 'promise' ? listFields : withEntryFields)(struct, mapping);
  const parts = new Map<string, unknown>();
  const set = (part: string, found: unknown) => found !== undefined && parts.set(part, found);
  set('ballot', findField(fields, BALLOT));
  set('seq', findField(fields, SLOT) ?? findField(fields, SEQ));
  set('value', findField(fields, VALUE));
  const logField = fields.find(([name, text]) => VOTES.test(name) && SHAPES.collection.test(text));
  const log = logField ? parseEntries(logField[1], mapping) : [];
  const others = fields.filter((it) => it !== logField && /[[{]/.test(it[1]));
  const chosen = log.filter(({ status }) => status === 'CHOSEN');
  const isReply = act === 'promise' || act === 'accepted';
  const ok = isReply ? findOkInFields(listFields(struct, mapping)) : null;

  const unknown = listUnknownFields(fields);
  const unknownFields = (act === 'promise' ? log : chosen)
    .flatMap((entry) => entry.unknownFields)
    .filter(({ part }) =>
      act === 'promise' ? part !== 'slot' || !parts.has('seq') : part !== 'ballot',
    )
    .slice(0, 1)
    .map((field): UnknownField => ({ ...field, isInEntry: true }));
  function lacks(part: FieldPart, fits: { test(text: string): boolean }, isOptional = false): void {
    for (const field of findCandidates(part, struct.name, unknown, fits))
      unknownFields.push({ ...field, isOptional });
  }
  const mayLackSlot = act === 'prepare' || isReply;
  const hasPhase = isReply || act === 'prepare' || act === 'accept';
  const isDecision = act === 'decided' || act === 'decide';
  if (hasPhase && !parts.has('ballot')) lacks('ballot', SHAPES.ballot);
  if ((hasPhase || isDecision) && !parts.has('seq')) lacks('slot', SHAPES.slot, mayLackSlot);
  if (!parts.has('value') && (act === 'accept' || act === 'accepted' || isDecision)) {
    // A vote or a decision may name its ballot instead of its value.
    const isNeeded = act === 'accept' || (isDecision && !parts.has('ballot'));
    lacks('value', isNeeded ? SHAPES.value : COMMAND, !isNeeded);
  }
  if (isReply && ok === null) lacks('ok', { test: (text) => parseOkWord(text) !== null });
  if (!logField) lacks('votes', /[[{].*\bCHOSEN\b/, act !== 'promise');
  if (act === 'promise') {
    const [ballot, value] = [findField(fields, VOTED_BALLOT), findField(fields, VOTED_VALUE)];
    if (ballot !== undefined) {
      set('vote', readVote(ballot, value, hasChosenFlag(fields)));
      if (value === undefined && !parts.has('value')) lacks('vote-value', /^(?!(true|false|\d+)$)/);
    } else if (logField) set('votes', readVotes(logField[1], log, parts.has('seq')));
    else if (value !== undefined) lacks('vote-ballot', SHAPES.ballot);
    else {
      lacks('votes', /^(map)?[[{]|\(.*[[{(]/);
      if (parts.has('seq') && unknown.length > 1) lacks('vote-ballot', SHAPES.ballot);
    }
  }
  const isPromise = act === 'promise' && ok !== false;
  const areVotesRead = parts.has('vote') || (parts.has('votes') && !log.some(lacksValue));
  const entries = [...log, ...others.flatMap(([, text]) => parseEntries(text, mapping))];
  return {
    parts,
    fields,
    ok,
    entries: entries.filter((entry) => entry !== UNREAD_ENTRY),
    decisions: chosen.flatMap((entry) => {
      const [{ slot }, value] = [entry, parseEntryValue(entry)];
      return slot === undefined || value === undefined ? [] : { slot, value };
    }),
    unknownFields,
    hasUnreadVotes: isPromise && !areVotesRead && fields.some(holdsVotes),
  };
}

/** Whether a message of an unknown kind has a ballot, a slot and its command, or log entries. */
export function hasPaxosFields(
  { fields }: PrintedStruct,
  { parts, entries }: MessageContent,
): boolean {
  const hasCommand = parts.has('value') || [...fields.values()].some((it) => /Command\(/.test(it));
  return (
    parts.has('ballot') ||
    (parts.has('seq') && hasCommand) ||
    entries.some(({ slot, value }) => slot !== undefined && value)
  );
}
