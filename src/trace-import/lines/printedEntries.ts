import {
  BALLOT,
  type Field,
  type FieldMapping,
  findCandidates,
  findField,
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
} from './fieldNames';
import {
  findUnprintedClass,
  type PrintedStruct,
  parseStruct,
  parseStructCollection,
} from './printedStruct';
import { shortenValue } from './shortenValue';

/** An entry of a log that a message carries. A part is undefined if it cannot be read. */
export interface PrintedEntry {
  readonly slot: string | undefined;
  readonly ballot: string | undefined;
  readonly value: string | undefined;
  /** DSLabs' statuses. An entry that is ACCEPTED or CHOSEN is in use, so its null is a no-op. */
  readonly status: string | undefined;
  readonly unknownFields: readonly UnknownField[];
}

const STATUS = /^(EMPTY|ACCEPTED|CHOSEN|CLEARED)$/;

export const isInUse = ({ status }: PrintedEntry): boolean =>
  status === 'ACCEPTED' || status === 'CHOSEN';

/**
 * Parses Java's "{1=Vote(…), 2=…}", Go's "map[1:{…} 2:{…}]" and "[{…} {…}]", a single entry, or a
 * class that wraps any of these.
 */
export function parseEntries(text: string, mapping: FieldMapping, depth = 0): PrintedEntry[] {
  const outer = /^[\w.$]+\(/.test(text) ? parseStruct(text) : null;
  if (!outer)
    return parseStructCollection(text).map(({ key, struct }) => toEntry(struct, key, mapping));
  if (isLogEntry(outer, mapping)) return [toEntry(outer, null, mapping)];
  const fields = listFields(outer, mapping);
  const named = fields.filter(([name]) => VOTES.test(name));
  return (named.length > 0 ? named : fields).flatMap(([, inner]) =>
    depth < MAX_WRAPPERS ? parseEntries(inner, mapping, depth + 1) : [],
  );
}

const MAX_WRAPPERS = 2;

function toEntry(struct: PrintedStruct, key: string | null, mapping: FieldMapping): PrintedEntry {
  const fields = withEntryFields(struct, mapping);
  const slot = findField(fields, SLOT) ?? key ?? findField(fields, SEQ);
  const ballot = findField(fields, BALLOT) ?? findField(fields, VOTED_BALLOT);
  const value = findField(fields, VALUE) ?? findField(fields, VOTED_VALUE);
  const status = [...struct.fields.values()].find((text) => STATUS.test(text));
  const unknown = listUnknownFields(fields).filter(([, text]) => text !== status);
  const parts = { ballot, slot, value };
  const unknownFields = (['ballot', 'slot', 'value'] as const).flatMap((part) =>
    parts[part] === undefined ? findCandidates(part, struct.name, unknown, SHAPES[part]) : [],
  );
  return { ...parts, status, unknownFields };
}

/** Saves parsing most ballots and commands. */
const ENTRY_WORD = /entry|pvalue|proposal|ballot\w*[=:]/i;

/** Replaces a nested log entry with its fields. They come last, so the message's own fields win. */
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

/** Tells an entry from a ballot or a command, which also have a number or a value. */
function isLogEntry(struct: PrintedStruct, mapping: FieldMapping): boolean {
  const names = listFields(struct, mapping).map(([name]) => name);
  const hasContent = names.some((it) => VALUE.test(it) || SLOT.test(it));
  return (
    hasContent &&
    (/entry|pvalue|proposal/i.test(struct.name) || names.some((it) => it.includes('ballot')))
  );
}

/** Java's and Go's words for no object. */
export const isPrintedNull = (text: string): boolean => text === 'null' || text === '<nil>';

/** Returns undefined for an empty value, a null or a memory address. */
export function parseLoggedValue(text: string | undefined): string | undefined {
  if (text === undefined || findUnprintedClass(text) || isPrintedNull(text)) return undefined;
  return /^(0x[\da-f]+)?$/.test(text) ? undefined : shortenValue(text);
}

/** Null for a no-op. */
export const parseEntryValue = (entry: PrintedEntry): string | null | undefined =>
  isInUse(entry) && isPrintedNull(entry.value ?? '') ? null : parseLoggedValue(entry.value);
