import { memoize } from '#lib/memoize';
import { normalizeTypeName } from './messageNames.ts';
import type { PrintedStruct } from './printedStruct.ts';
import { isStatusField } from './replyStatus.ts';

/** Recognizes the names that students give their fields. They are matched without underscores. */

export const BALLOT =
  /^((leader|acceptor|current|curr?|my)?ballot(num(ber)?)?|proposal(num(ber)?|id)?|n|num|number|pnum|round)$/;
export const SLOT = /^((log)?slot(num(ber)?|in|id|no|index|idx)?|logindex|instance|inst)$/;
/** If a message also has a slot, its sequence number is a client's. */
export const SEQ = /^(seq|seqnum|index|idx)$/;
export const VALUE = /^(value|val|v|command|cmd|operation|op|amocommand|amocmd)$/;
/** The ballot and value of the latest vote in a promise. */
export const VOTED_BALLOT =
  /^(na|an|vn|hna|(highest|prev(ious)?|last)?(accept(ed)?|voted)(n|num(ber)?|ballot(num(ber)?)?|proposal(num(ber)?|id)?|round|id))$/;
export const VOTED_VALUE =
  /^(va|av|vv|hva|(highest|prev(ious)?|last)?(accept(ed)?|voted)(v|val(ue)?|command|cmd|op(eration)?))$/;
/** The votes in all slots. */
export const VOTES =
  /^(accepted|votes?|(accepted|paxos|leader)?(logs?|slots|(log)?entries|proposals|p(roposal)?values)|acceptedvalues)$/;
/** A flag that marks a log entry as chosen. */
const CHOSEN_FLAG = /^(is)?(chosen|decided|committed)$/;
/** Who sends the message, and the MIT lab's Done. */
const UNCHECKED =
  /^((me|from|to|sender|src|dst|server|peer|address|leader|acceptor|proposer)(id|index)?|\w*done\w*)$/;

const KNOWN = [BALLOT, SLOT, SEQ, VALUE, VOTED_BALLOT, VOTED_VALUE, VOTES, UNCHECKED];

/** A field that is printed without its name has a number instead. */
const isKnown = memoize(
  (name) => /^\d+$/.test(name) || isStatusField(name) || KNOWN.some((names) => names.test(name)),
  100,
);

export const isValueField = (field: string): boolean =>
  [VALUE, VOTED_VALUE].some((names) => names.test(normalizeTypeName(field)));

/** What a line such as "ballot = term" can map a field to, and a built-in name for each. */
const USUAL_NAMES = {
  ballot: 'ballot',
  slot: 'slot',
  value: 'value',
  votes: 'votes',
  'vote-ballot': 'na',
  'vote-value': 'va',
  ok: 'ok',
  error: 'error',
} as const;

export type FieldPart = keyof typeof USUAL_NAMES;

export const isFieldPart = (word: string): word is FieldPart => Object.hasOwn(USUAL_NAMES, word);

/** The user's names, by {@link normalizeTypeName}. Null means that the field holds no part. */
export type FieldMapping = ReadonlyMap<string, FieldPart | null>;

/** A field that the user has mapped has its usual name, and says what it was mapped to. */
export type Field = readonly [name: string, text: string, mappedTo?: FieldPart];

/** Gives the user's fields their usual names, and puts them first so that they win. */
export function listFields({ fields }: PrintedStruct, mapping: FieldMapping): Field[] {
  const listed: Field[] = [];
  for (const [name, text] of fields) {
    const bare = name.replaceAll('_', '');
    const part = mapping.get(bare);
    if (part) listed.unshift([USUAL_NAMES[part], text, part]);
    else if (part === undefined || isKnown(bare)) listed.push([bare, text]);
  }
  return listed;
}

export const findField = (fields: readonly Field[], names: RegExp): string | undefined =>
  fields.find(([name]) => names.test(name))?.[1];

export const hasChosenFlag = (fields: readonly Field[]): boolean =>
  fields.some(([name, text]) => text === 'true' && CHOSEN_FLAG.test(name));

/** A part that a struct lacks, and the fields with unknown names that may hold it. */
export interface UnknownField {
  readonly part: FieldPart;
  /** The name of the struct. */
  readonly owner: string;
  readonly candidates: readonly Field[];
  /** The struct is an entry of a log inside the message. */
  readonly isInEntry?: boolean;
  /** The message may rightly lack this part, as a vote may lack its value. */
  readonly isOptional?: boolean;
}

export const listUnknownFields = (fields: readonly Field[]): Field[] =>
  fields.filter(([name]) => !isKnown(name));

/** Empty unless one of the fields has a text that fits the part. */
export function findCandidates(
  part: FieldPart,
  owner: string,
  unknown: readonly Field[],
  fits: { test(text: string): boolean },
): UnknownField[] {
  const candidates = unknown.filter(([, text]) => fits.test(text));
  return candidates.length > 0 ? [{ part, owner, candidates }] : [];
}

/** What the text of a part can look like. */
export const SHAPES = {
  ballot: /\d/,
  slot: /^\d+$/,
  value: /^(?!(true|false)$)/,
  collection: /[[{(]/,
} as const;

export const describePart = (part: FieldPart): string =>
  part === 'ok' ? 'outcome' : part.replace('-', '’s ');

export const describeUnknownField = ({ part, owner, candidates }: UnknownField): string =>
  `${owner || 'the message'} has no known field for its ${describePart(part)}, but it has ${candidates.map(([name]) => `"${name}"`).join(' and ')}`;
