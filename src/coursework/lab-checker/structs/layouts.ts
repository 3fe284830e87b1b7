import { max, min, range } from 'd3-array';
import { memoize } from '#lib/memoize';
import {
  BALLOT,
  type FieldMapping,
  isValueField,
  listFields,
  SEQ,
  SLOT,
  VALUE,
  VOTED_BALLOT,
  VOTED_VALUE,
} from '../lines/fieldNames.ts';
import { isRejectField, isStatusField, parseOkWord } from '../lines/replyStatus.ts';
import type { ImportedAction } from '../trace.ts';
import type { StructRow, UnnamedStruct } from './collectStructs.ts';

/** The names of a struct's fields in their order, as in the line `AcceptArgs {N Seq V}`. */
export type Layout = readonly string[];

/** The name of a field that the checker does not read, such as the sender or its Done value. */
export const UNREAD = '_';

/** The fields that a reply has for saying yes or no. In `Reject`, `true` means no. */
const OUTCOMES = ['OK', 'Err', 'Reject'];

/**
 * The combinations of fields that each kind of struct may have, apart from outcomes and unread
 * fields. A prepare or a rejection has an unused value if one struct serves several messages.
 */
const FIELD_SETS: Partial<Record<ImportedAction, readonly string[]>> = {
  prepare: ['Seq N', 'Seq N V'],
  promise: ['Seq N Na Va', 'Seq N Na', 'Seq N'],
  accept: ['Seq N V', 'Seq N'],
  accepted: ['Seq N V', 'Seq N'],
  reject: ['Seq N', 'Seq N V'],
  decided: ['Seq N V', 'Seq V', 'Seq N'],
  decide: ['Seq V'],
  start: ['Seq V'],
  forget: ['Seq'],
};

/** Whether the checker needs the fields of this kind of struct. A heartbeat is only shown. */
export const needsLayout = ({ act }: UnnamedStruct): boolean => !act || act in FIELD_SETS;

/** The largest number of fields whose order is worked out. The orders grow with its factorial. */
const MAX_FIELDS = 8;

const isNumber = (word: string) => /^-?\d+$/.test(word);
const isOutcome = (word: string) => parseOkWord(word) !== null;

/** For each field but a value, which can be any text, whether a word could be that field. */
const SHAPES: Readonly<Record<string, (word: string, row: StructRow) => boolean>> = {
  Seq: (word) => /^\d{1,9}$/.test(word),
  N: (word, { isRejection }) => /^\{?\d/.test(word) || (isRejection && isNumber(word)),
  Na: (word) => /^\{?-?\d/.test(word),
  OK: isOutcome,
  Reject: (word) => /^(true|false)$/.test(word),
  Err: (word) => word === '' || word === '<nil>' || isOutcome(word),
  [UNREAD]: (word) => isNumber(word) || /^(true|false|)$/.test(word),
};

const findValueIndex = (layout: Layout) => layout.findIndex((it) => it === 'V' || it === 'Va');

/**
 * Returns the text of a message's field, or undefined if the layout has no such field. The value
 * takes all surplus words, because it may contain spaces.
 */
export function readField({ words }: StructRow, layout: Layout, field: string): string | undefined {
  const [at, value] = [layout.indexOf(field), findValueIndex(layout)];
  const surplus = value < 0 ? 0 : words.length - layout.length;
  if (at < 0) return undefined;
  if (at === value) return words.slice(at, at + surplus + 1).join(' ');
  return words[at < value ? at : at + surplus];
}

/** Whether a message says no, if it has this layout. */
export const isRejection = (row: StructRow, layout: Layout): boolean =>
  readField(row, layout, 'Reject') === 'true' || (row.isRejection && !layout.includes('Reject'));

/**
 * Lists the layouts that suit the text of all the struct's messages, the most usual first.
 * @param mayBeInverted whether `true` in a reply may mean no
 */
export function listLayouts({ act, rows }: UnnamedStruct, mayBeInverted: boolean): Layout[] {
  const fewest = min(rows, ({ words }) => words.length) ?? 0;
  const most = max(rows, ({ words }) => words.length) ?? 0;
  /** Lists the fields that a column could be. A negative column counts from the last word. */
  const listSuitable = memoize((column) => {
    const getWord = ({ words }: StructRow) => words.at(Number(column)) ?? '';
    const suitable = Object.entries(SHAPES).flatMap(([field, suits]) =>
      rows.every((row) => suits(getWord(row), row)) ? field : [],
    );
    const isError = !suitable.includes('OK') && rows.some((row) => isOutcome(getWord(row)));
    return suitable.filter((it) => (it !== 'Err' || isError) && (it !== 'Reject' || mayBeInverted));
  }, Infinity);

  function* extend(start: Layout, missing: readonly string[], length: number): Generator<Layout> {
    const at = start.length;
    if (missing.length > length - at) return;
    if (at === length) return yield start;
    const suitable = listSuitable(String(findValueIndex(start) < 0 ? at : at - length));
    const isReply = act === 'promise' || act === 'accepted';
    const outcomes = isReply && !hasOutcome(start) ? OUTCOMES : [];
    for (const field of [...missing, ...outcomes, UNREAD]) {
      const others = missing.filter((it) => it !== field);
      if (!(field in SHAPES) || suitable.includes(field))
        yield* extend([...start, field], others, length);
    }
  }

  /** Whether the layout uses up all words. Several numbers in a row are not taken for one value. */
  function coversWords(layout: Layout): boolean {
    if (layout.length === most) return true;
    const value = layout[findValueIndex(layout)];
    return !!value && rows.some((row) => /[^\d -]/.test(readField(row, layout, value) ?? ''));
  }

  const lengths = range(Math.min(fewest, MAX_FIELDS), 0, -1);
  const layouts = ((act && FIELD_SETS[act]) ?? [])
    .flatMap((fields) => lengths.flatMap((length) => [...extend([], fields.split(' '), length)]))
    .filter(coversWords);
  // A reply's outcome and a request's value are never left unread if a field could hold them.
  const isWhole = (layout: Layout) =>
    act === 'accept' ? layout.includes('V') : hasOutcome(layout);
  return layouts.some(isWhole) ? layouts.filter(isWhole) : layouts;
}

const hasOutcome = (layout: Layout) => OUTCOMES.some((field) => layout.includes(field));

const USUAL_NAMES = [
  ['Seq', SLOT],
  ['Seq', SEQ],
  ['N', BALLOT],
  ['V', VALUE],
  ['Na', VOTED_BALLOT],
  ['Va', VOTED_VALUE],
] as const;

/** Converts the field names that the user has listed for a struct to the names of a layout. */
export function toLayout(listed: readonly string[], mapping: FieldMapping): Layout {
  const wide = listed.findIndex(isValueField);
  return listed.map((field, at) => {
    const [[name] = ['']] = listFields({ name: '', fields: new Map([[field, '']]) }, mapping);
    if (isStatusField(name)) return isRejectField(name) ? 'Reject' : 'OK';
    const usual = USUAL_NAMES.find(([, names]) => names.test(name))?.[0] ?? UNREAD;
    return usual.startsWith('V') && wide >= 0 && at !== wide ? UNREAD : usual;
  });
}
