import { memoize } from '#lib/memoize';
import { normalizeTypeName } from './messageNames.ts';
import type { PrintedStruct } from './printedStruct.ts';
import { isStatusField } from './replyStatus.ts';

/**
 * Matches the names that students give to a ballot field. Like the patterns below, it is applied to
 * names without their underscores.
 */

export const BALLOT =
  /^((leader|acceptor|current|curr?|my)?ballot(num(ber)?)?|proposal(num(ber)?|id)?|n|num|number|pnum|round)$/;
export const SLOT = /^((log)?slot(num(ber)?|in|id|no|index|idx)?|logindex|instance|inst)$/;
/**
 * Matches field names that may mean the slot. If a message also has a slot field, such a field is a
 * client's sequence number instead.
 */
export const SEQ = /^(seq|seqnum|index|idx)$/;
export const VALUE = /^(value|val|v|command|cmd|operation|op|amocommand|amocmd)$/;
/**
 * Matches the field names for the ballot of the latest vote that a promise reports. `VOTED_VALUE`
 * matches those for the vote's value.
 */
export const VOTED_BALLOT =
  /^(na|an|vn|hna|(highest|prev(ious)?|last)?(accept(ed)?|voted)(n|num(ber)?|ballot(num(ber)?)?|proposal(num(ber)?|id)?|round|id))$/;
export const VOTED_VALUE =
  /^(va|av|vv|hva|(highest|prev(ious)?|last)?(accept(ed)?|voted)(v|val(ue)?|command|cmd|op(eration)?))$/;
/** Matches the names of a field that holds an acceptor's votes for all slots. */
export const VOTES =
  /^(accepted|votes?|(accepted|paxos|leader)?(logs?|slots|(log)?entries|proposals|p(roposal)?values)|acceptedvalues)$/;
/** Matches the names of a flag that marks a log entry as chosen. */
const CHOSEN_FLAG = /^(is)?(chosen|decided|committed)$/;
/**
 * Matches the names of fields that are recognized but not checked: those that identify a node, and
 * the MIT lab's Done value.
 */
const UNCHECKED =
  /^((me|from|to|sender|src|dst|server|peer|address|leader|acceptor|proposer)(id|index)?|\w*done\w*)$/;

const KNOWN = [BALLOT, SLOT, SEQ, VALUE, VOTED_BALLOT, VOTED_VALUE, VOTES, UNCHECKED];

/**
 * Whether the checker recognizes a field name. A number is recognized too, because a field that is
 * printed without its name gets a number instead.
 */
const isKnown = memoize(
  (name) => /^\d+$/.test(name) || isStatusField(name) || KNOWN.some((names) => names.test(name)),
  100,
);

export const isValueField = (field: string): boolean =>
  [VALUE, VOTED_VALUE].some((names) => names.test(normalizeTypeName(field)));

/**
 * The parts of a message to which the user can map a field name, with a rule such as "ballot =
 * term". Each part is paired with a field name that the checker recognizes for it.
 */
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

/**
 * Maps the user's field names, normalized with {@link normalizeTypeName}, to the message parts that
 * they hold, such as the ballot. Null means that the field is to be ignored.
 */
export type FieldMapping = ReadonlyMap<string, FieldPart | null>;

/**
 * A field of a printed struct. If the user has mapped the field to a message part, `name` is the
 * built-in name for that part, and `mappedTo` is the part.
 */
export type Field = readonly [name: string, text: string, mappedTo?: FieldPart];

/**
 * Lists the fields of a printed struct. Fields that the user has mapped get their built-in names
 * and come first, so that they take precedence.
 */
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

/**
 * A message part, such as the ballot, for which a struct has no recognized field. `candidates` are
 * the fields with unknown names that may hold it.
 */
export interface UnknownField {
  readonly part: FieldPart;
  /** The name of the struct. */
  readonly owner: string;
  readonly candidates: readonly Field[];
  /** Whether the struct is an entry of a log inside the message. */
  readonly isInEntry?: boolean;
  /** Whether a correct message may lack this part. For example, a vote may omit its value. */
  readonly isOptional?: boolean;
}

export const listUnknownFields = (fields: readonly Field[]): Field[] =>
  fields.filter(([name]) => !isKnown(name));

/**
 * Finds the fields with unknown names whose text fits a message part that the struct lacks, such as
 * its ballot. Returns them as a single `UnknownField` in a list, or an empty list if no field fits.
 */
export function findCandidates(
  part: FieldPart,
  owner: string,
  unknown: readonly Field[],
  fits: { test(text: string): boolean },
): UnknownField[] {
  const candidates = unknown.filter(([, text]) => fits.test(text));
  return candidates.length > 0 ? [{ part, owner, candidates }] : [];
}

/** Patterns for what the printed text of each message part can look like. */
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
