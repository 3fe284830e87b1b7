import {
  BALLOT,
  type Field,
  type FieldMapping,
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
  findUnprintedClass,
  isWellBracketed,
  type PrintedStruct,
  parseStruct,
  splitCollection,
} from './printedStruct.ts';
import { shortenValue } from './shortenValue.ts';

/**
 * An entry of a Paxos log that a printed message carries. A field is undefined if it cannot be
 * read.
 */
export interface PrintedEntry {
  readonly slot: string | undefined;
  readonly ballot: string | undefined;
  readonly value: string | undefined;
  /**
   * The entry's DSLabs status: EMPTY, ACCEPTED, CHOSEN or CLEARED. In an entry that is ACCEPTED or
   * CHOSEN, a null value means a no-op.
   */
  readonly status: string | undefined;
  /** Whether the entry's status or one of its flags says that it is chosen. */
  readonly isChosen: boolean;
  readonly unknownFields: readonly UnknownField[];
  readonly mappedFields: readonly Field[];
}

/**
 * A placeholder for a log item that could not be parsed, so that the item is not mistaken for an
 * empty slot.
 */
export const UNREAD_ENTRY: PrintedEntry = {
  slot: undefined,
  ballot: undefined,
  value: undefined,
  status: undefined,
  isChosen: false,
  unknownFields: [],
  mappedFields: [],
};

const STATUS = /^(EMPTY|ACCEPTED|CHOSEN|CLEARED)$/;

export const isInUse = ({ status }: PrintedEntry): boolean =>
  status === 'ACCEPTED' || status === 'CHOSEN';

/**
 * Parses the entries of a printed Paxos log. It accepts Java's "{1=Vote(…), 2=…}", Go's "map[1:{…}
 * 2:{…}]" and "[{…} {…}]", a single entry, or a class that wraps any of these.
 */
export function parseEntries(text: string, mapping: FieldMapping, depth = 0): PrintedEntry[] {
  const outer = /^[\w.$]+\(/.test(text) ? parseStruct(text) : null;
  if (!outer)
    return splitCollection(text).flatMap(({ key, item }) => parseItem(item, key, mapping));
  if (isLogEntry(outer, mapping)) return [toEntry(outer, null, mapping)];
  const fields = listFields(outer, mapping);
  const named = fields.filter(([name]) => VOTES.test(name));
  return (named.length > 0 ? named : fields).flatMap(([, inner]) =>
    depth < MAX_WRAPPERS ? parseEntries(inner, mapping, depth + 1) : [],
  );
}

const MAX_WRAPPERS = 2;

function parseItem(item: string, key: string | null, mapping: FieldMapping): PrintedEntry[] {
  const holdsNoEntry = isPrintedNull(item) || /^(-?\w*|\[\]|\{\})$/.test(item);
  if (holdsNoEntry) return [];
  const struct = isKeyedByObject(item) ? null : parseStruct(item);
  return [struct ? toEntry(struct, key, mapping) : UNREAD_ENTRY];
}

/**
 * Whether a printed map item has an object as its key, as in "Ballot(…)=Put(…)". Such an item
 * begins and ends like a single struct, but is not one.
 */
function isKeyedByObject(item: string): boolean {
  const endOfKey = item.search(/[)}]=/);
  return endOfKey >= 0 && isWellBracketed(item.slice(0, endOfKey + 1));
}

/**
 * Whether the struct is a client's command. A command has a value and a sequence number, so it
 * could otherwise be mistaken for a vote.
 */
function isClientCommand({ name, fields }: PrintedStruct): boolean {
  const isNamedAsCommand = /(Command|Request)$|^(Put|Get|Append)$/.test(name);
  return isNamedAsCommand && ![...fields].some((field) => /ballot/i.test(field.join()));
}

function toEntry(struct: PrintedStruct, key: string | null, mapping: FieldMapping): PrintedEntry {
  const fields = withEntryFields(struct, mapping);
  const slot = findField(fields, SLOT) ?? key ?? findField(fields, SEQ);
  const value = findField(fields, VALUE) ?? findField(fields, VOTED_VALUE);
  const printedStatus = [...struct.fields.values()].find((text) => STATUS.test(text));
  const isChosen = printedStatus ? printedStatus === 'CHOSEN' : hasChosenFlag(fields);
  const isBareCommand = !printedStatus && !isChosen && isClientCommand(struct);
  if (isBareCommand) return { ...UNREAD_ENTRY, slot, value };
  const ballot = findField(fields, BALLOT) ?? findField(fields, VOTED_BALLOT);
  // Unlike a status, a flag does not distinguish a no-op from a command that was garbage-collected.
  const isDecision = isChosen && !isPrintedNull(value ?? '');
  const status = isDecision ? 'CHOSEN' : printedStatus;
  const unknown = listUnknownFields(fields).filter(([, text]) => text !== status);
  const parts = { ballot, slot, value };
  const unknownFields = (['ballot', 'slot', 'value'] as const).flatMap((part) =>
    parts[part] === undefined ? findCandidates(part, struct.name, unknown, SHAPES[part]) : [],
  );
  const mappedFields = fields.filter(([, , mappedTo]) => mappedTo);
  return { ...parts, status, isChosen, unknownFields, mappedFields };
}

/**
 * Matches the words that suggest that a field holds a log entry. Testing for them first avoids
 * parsing most ballots and commands.
 */
const ENTRY_WORD = /entry|pvalue|proposal|ballot\w*[=:]/i;

/**
 * Lists a struct's fields, with any nested log entry replaced by the entry's own fields. Those come
 * last, so that the struct's own fields take precedence.
 */
export function withEntryFields(struct: PrintedStruct, mapping: FieldMapping): Field[] {
  const [own, nested] = [[] as Field[], [] as Field[]];
  for (const field of listFields(struct, mapping)) {
    const [name, text] = field;
    const mayBeEntry = /[)}]$/.test(text) && (mapping.size > 0 || ENTRY_WORD.test(text));
    const inner = mayBeEntry && !VOTES.test(name) ? parseStruct(text) : null;
    if (inner && isLogEntry(inner, mapping)) nested.push(...listFields(inner, mapping));
    else own.push(field);
  }
  return [...own, ...nested];
}

/**
 * Whether the struct is a log entry, as opposed to a ballot or a command, which also have a number
 * or a value.
 */
function isLogEntry(struct: PrintedStruct, mapping: FieldMapping): boolean {
  const names = listFields(struct, mapping).map(([name]) => name);
  const hasContent = names.some((it) => VALUE.test(it) || SLOT.test(it));
  const isNamedAsEntry = /entry|pvalue|proposal/i.test(struct.name);
  const hasBallot = names.some((it) => it.includes('ballot')) && !isClientCommand(struct);
  return hasContent && (isNamedAsEntry || hasBallot);
}

/** Whether the text is how Java or Go prints a null reference. */
export const isPrintedNull = (text: string): boolean => text === 'null' || text === '<nil>';

/**
 * Returns a logged value, shortened if it is long. Returns undefined for an empty value, a null or
 * a memory address.
 */
export function parseLoggedValue(text: string | undefined): string | undefined {
  if (text === undefined || findUnprintedClass(text) || isPrintedNull(text)) return undefined;
  return /^(0x[\da-f]+)?$/.test(text) ? undefined : shortenValue(text);
}

/** Returns the value of a log entry: null for a no-op, or undefined if the value is unknown. */
export const parseEntryValue = (entry: PrintedEntry): string | null | undefined =>
  isInUse(entry) && isPrintedNull(entry.value ?? '') ? null : parseLoggedValue(entry.value);
