import { greatest, groups as groupBy, sum } from 'd3-array';
import { shortenText } from '#lib/shortenText';
import type { LineRules } from '../lines/lineRules.ts';
import type { TextFile } from '../lines/logEntries.ts';
import { normalizeTypeName } from '../lines/messageNames.ts';
import { collectStructs, type StructRow, type UnnamedStruct } from './collectStructs.ts';
import { type Candidates, weighEvidence } from './evidence.ts';
import { type Layout, listLayouts, needsLayout, readField, toLayout, UNREAD } from './layouts.ts';

/** One way to read a log whose structs are printed without field names. */
export interface FieldOrder {
  /** The field names of each struct, as in `LineRules.structs`. */
  readonly structs: LineRules['structs'];
  /**
   * For each struct that the user has not named, the line of patterns that would name its fields
   * in this order. If no order fits a struct, its line has only placeholders.
   */
  readonly patterns: readonly string[];
  /** The sentences that tell the user how the structs were read. */
  readonly assumptions: readonly string[];
}

/** A question about one line of a log, whose answer settles the order of a struct's fields. */
export interface FieldQuestion {
  /** The line, counted through all files. */
  readonly line: number;
  /** The struct as that line prints it. */
  readonly quote: string;
  /** The question, such as "Which number is the instance?". */
  readonly text: string;
  /** The possible answers. Each has the line of patterns that gives it. */
  readonly choices: readonly { readonly label: string; readonly pattern: string }[];
}

export interface FieldOrders {
  /** The orders that fit the log, the likeliest first. There is always at least one. */
  readonly orders: readonly [FieldOrder, ...FieldOrder[]];
  /** Whether so many orders fit that `orders` has only the first. */
  readonly areTooMany: boolean;
  /** The question that tells the orders apart, or null if only one fits. */
  readonly question: FieldQuestion | null;
}

/** The largest number of orders in which a log is read. Each takes as long as a whole check. */
const MAX_ORDERS = 24;

/** The fields that can change a verdict, each with its label and the question that asks for it. */
const FIELDS = [
  { field: 'Seq', label: 'instance', question: 'Which number is the instance?' },
  { field: 'N', label: 'ballot', question: 'Which number is the ballot?' },
  { field: 'V', label: 'value', question: 'Which field is the value?' },
  { field: 'Na', label: 'earlier ballot', question: 'Which number is the earlier vote’s ballot?' },
  { field: 'Va', label: 'earlier value', question: 'Which field is the earlier vote’s value?' },
  {
    field: 'Reject',
    label: 'rejected',
    question: 'Does “true” mean that the request was rejected?',
  },
  { field: 'OK', label: 'OK', question: 'Which field is the outcome?' },
  { field: 'Err', label: 'error', question: 'Which field is the error?' },
];

const listUsedFields = ({ act }: UnnamedStruct) =>
  FIELDS.filter(({ field }) => field !== 'V' || (act !== 'prepare' && act !== 'reject'));

/** The number of characters of a value that an answer's label shows. */
const MAX_LABEL_VALUE = 40;

/** Says how a layout reads a message, as in "Instance 1, ballot 0". */
function describeRow(struct: UnnamedStruct, row: StructRow, layout: Layout): string {
  const parts = listUsedFields(struct).flatMap(({ field, label }) => {
    const text = readField(row, layout, field);
    return text === undefined ? [] : `${label} ${shortenText(text, MAX_LABEL_VALUE) || '""'}`;
  });
  return parts.join(', ').replace(/^./, (first) => first.toUpperCase());
}

const isSameField = ({ rows }: UnnamedStruct, field: string, a: Layout, b: Layout) =>
  a === b || rows.every((row) => readField(row, a, field) === readField(row, b, field));

/** Keeps only the first of the layouts that read every message in the same way. */
function dropEquivalent({ struct, layouts }: Candidates): Candidates {
  const distinct: Layout[] = [];
  const fields = listUsedFields(struct);
  for (const layout of layouts)
    if (!distinct.some((it) => fields.every(({ field }) => isSameField(struct, field, it, layout))))
      distinct.push(layout);
  return { struct, layouts: distinct };
}

const formatPattern = (name: string, fields: Layout) => `${name} {${fields.join(' ')}}`;

/** Asks about the first struct that has several layouts, or returns null if none has. */
function findQuestion(groups: readonly (readonly Candidates[])[]): FieldQuestion | null {
  const open = groupBy(groups.flat(), ({ struct }) => struct)
    .map(([struct, all]) => dropEquivalent({ struct, layouts: all.flatMap((it) => it.layouts) }))
    .find(({ layouts }) => layouts.length > 1);
  if (!open) return null;
  const { struct, layouts } = open;
  const describe = (row: StructRow) => layouts.map((layout) => describeRow(struct, row, layout));
  const row = greatest(struct.rows, (it) => new Set(describe(it)).size) as StructRow;
  const asked = listUsedFields(struct).find(
    ({ field }) => new Set(layouts.map((layout) => readField(row, layout, field))).size > 1,
  );
  return {
    line: row.line,
    quote: row.text,
    text: asked?.question ?? '',
    choices: layouts.map((layout) => ({
      label: describeRow(struct, row, layout),
      pattern: formatPattern(struct.name, layout),
    })),
  };
}

/** Yields every way to choose one layout for each struct. A struct without any gets an empty one. */
function* combine([first, ...rest]: readonly Candidates[]): Generator<[UnnamedStruct, Layout][]> {
  if (!first) return yield [];
  for (const layout of first.layouts.length > 0 ? first.layouts : [[]])
    for (const others of combine(rest)) yield [[first.struct, layout], ...others];
}

/**
 * Finds the orders of fields that fit a log whose structs Go printed with `%v`. A struct whose
 * fields the rules name has only that order, and helps to settle the orders of the others.
 */
export function findFieldOrders(files: readonly TextFile[], rules: LineRules): FieldOrders {
  const { structs, calls } = collectStructs(files, rules);
  const getListed = ({ name }: UnnamedStruct) => rules.structs.get(normalizeTypeName(name));
  // The first reply of a kind is nearly always a yes. If it seems to be a no, the program may have a
  // field such as `Reject`, and may then have it in its other replies too.
  const beginsWithNo = (struct?: UnnamedStruct): boolean => struct?.rows[0]?.isRejection === true;
  const promise = structs.find(({ act }) => act === 'promise');
  const candidates = structs
    .filter((struct) => needsLayout(struct) && (struct.act || struct.rows[0]?.words[1]))
    .map((struct) => {
      const listed = getListed(struct);
      const layouts = listed
        ? [toLayout(listed, rules.fields)]
        : listLayouts(struct, beginsWithNo(struct) || beginsWithNo(promise));
      return dropEquivalent({ struct, layouts });
    });
  const groups = weighEvidence(candidates, calls);
  const count = sum(groups, (group) =>
    group.reduce((product, { layouts }) => product * (layouts.length || 1), 1),
  );

  function toFieldOrder(chosen: readonly [UnnamedStruct, Layout][]): FieldOrder {
    const unlisted = chosen.filter(([struct]) => !getListed(struct));
    const added = unlisted.map(
      ([{ name }, layout]) =>
        [normalizeTypeName(name), layout.map((it) => it.toLowerCase())] as const,
    );
    const read = chosen.flatMap(([{ name }, layout]) =>
      layout.length > 0 ? formatPattern(name, layout) : [],
    );
    return {
      structs: new Map([...rules.structs, ...added]),
      patterns: unlisted.flatMap(([{ name, act, rows }, layout]) => {
        const placeholders = rows[0]?.words.map(() => UNREAD) ?? [];
        return act ? formatPattern(name, layout.length > 0 ? layout : placeholders) : [];
      }),
      assumptions: [
        read.length > 0 && `The structs’ fields are ${read.join(', ')}.`,
        count > 1 && 'The other orders that fit the log give the same verdict.',
      ].filter((it) => it !== false),
    };
  }

  const areTooMany = count > MAX_ORDERS;
  const [likeliest = []] = combine(groups[0] ?? []);
  const orders = areTooMany ? [likeliest] : groups.flatMap((group) => [...combine(group)]);
  return {
    orders: orders.map(toFieldOrder) as [FieldOrder, ...FieldOrder[]],
    areTooMany,
    question: findQuestion(groups),
  };
}
