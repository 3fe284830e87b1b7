import { findLineKind } from './lineKinds';
import { normalizeBallotText, type PrintedStruct, parseStructCollection } from './printedStruct';

/** Recognizes the names that students give their messages and fields. */

const REQUEST = '(a|arg|args|req|request|msg|message)?';
const REPLY = '(b|ok|ack|reply|resp|response|res|result)(msg|message)?';

const NAMES: readonly (readonly [RegExp, string])[] = [
  [new RegExp(`^(p|phase)?1${REPLY}$|^prepare(d|${REPLY})$|^promises?(msg|message)?$`), 'promise'],
  [new RegExp(`^(p|phase)?1a$|^prepares?${REQUEST}$`), 'prepare'],
  [new RegExp(`^(p|phase)?2${REPLY}$|^accept${REPLY}$|^accept(s|ed)(msg|message)?$`), 'accepted'],
  [new RegExp(`^(p|phase)?2a$|^accept${REQUEST}$`), 'accept'],
  [/^(reject|nack|refuse)(s|ed)?(msg|message)?$/, 'reject'],
  [new RegExp(`^(decided?|decision|chosen|commit|learn)${REQUEST}$`), 'decided'],
  [/^(decides|learns|learned)$/, 'decide'],
];

/**
 * Maps "paxos.PrepareArgs" to "prepare". Returns undefined for a message that is not part of Paxos.
 */
export function guessKindFromName(name: string): string | undefined {
  const own = findLineKind(name);
  if (own) return own.name;
  const bare = normalizeTypeName(name);
  return NAMES.find(([pattern]) => pattern.test(bare))?.[1];
}

/** Strips the package and punctuation, and lowercases. */
export function normalizeTypeName(name: string): string {
  return (name.split(/[.$/]/).at(-1) ?? '').toLowerCase().replace(/[^a-z0-9]/g, '');
}

const VALUE = /^(value|val|v|command|cmd|operation|op|amocommand)$/;

/**
 * Matched against names without underscores. If two rows match the same part, the later one wins.
 */
const FIELDS: readonly (readonly [part: string, names: RegExp])[] = [
  ['ballot', /^(ballot|ballotnum(ber)?|proposal(num(ber)?|id)?|n|num|number|pnum|round)$/],
  ['seq', /^(seq|seqnum|index|idx)$/],
  // If a message also has a slot, its sequence number is a client's.
  ['seq', /^(slot|slotnum(ber)?|slotin|instance|inst)$/],
  ['value', VALUE],
];

/** The ballot and value of the latest vote in a promise. */
const VOTED_BALLOT =
  /^(na|an|vn|hna|(highest|prev(ious)?|last)?(accept(ed)?|voted)(n|num(ber)?|ballot(num(ber)?)?|proposal(num(ber)?|id)?|round|id))$/;
const VOTED_VALUE =
  /^(va|av|vv|hva|(highest|prev(ious)?|last)?(accept(ed)?|voted)(v|val(ue)?|command|cmd|op(eration)?))$/;
/** The votes in all slots. */
const VOTES =
  /^(accepted|votes?|log|slots|entries|proposals|p(roposal)?values|acceptedlog|acceptedvalues)$/;

export const isValueField = (field: string): boolean =>
  [VALUE, VOTED_VALUE].some((names) => names.test(normalizeTypeName(field)));

export type MessageFields = ReadonlyMap<string, unknown>;

/** Maps a struct's fields to the group names that line patterns use. */
export function extractMessageFields(struct: PrintedStruct, kind: string): MessageFields {
  const fields = [...struct.fields];
  const field = (names: RegExp) =>
    fields.find(([name]) => names.test(name.replaceAll('_', '')))?.[1];
  const extracted = new Map<string, unknown>();
  for (const [part, names] of FIELDS) {
    const text = field(names);
    if (text !== undefined) extracted.set(part, text);
  }
  if (kind !== 'promise' && kind !== 'p1b') return extracted;
  const [ballot, value, votes] = [field(VOTED_BALLOT), field(VOTED_VALUE), field(VOTES)];
  if (ballot !== undefined) extracted.set('vote', voteOf(ballot, value));
  else if (votes !== undefined && /[[{(]/.test(votes)) extracted.set('votes', votesIn(votes));
  return extracted;
}

/** Returns null for no vote, whose ballot is logged as empty, 0 or -1. */
function voteOf(given: string, value: string | undefined): object | null {
  const ballot = normalizeBallotText(given);
  const isNone = !/[1-9]/.test(ballot) || ballot.startsWith('-');
  return isNone ? null : { ballot, value: parseLoggedValue(value) };
}

/** Parses Java's "{1=Vote(…), 2=…}", and Go's "map[1:{…} 2:{…}]" and "[{…} {…}]". */
function votesIn(text: string): object[] {
  return parseStructCollection(text).flatMap(({ key, struct }) => {
    const extracted = extractMessageFields(struct, '');
    const slot = extracted.get('seq') ?? key;
    const vote =
      typeof extracted.get('ballot') === 'string' &&
      voteOf(String(extracted.get('ballot')), extracted.get('value') as string | undefined);
    return vote && slot !== null ? [{ slot, ...vote }] : [];
  });
}

/** Returns null for an empty value or a memory address. */
export function parseLoggedValue(text: string | undefined): string | null {
  return text === undefined || /^(0x[\da-f]+|<nil>|null)?$/.test(text) ? null : text;
}
