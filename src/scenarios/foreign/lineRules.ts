import { type Entries, type Entry, testIn } from './entries';
import { kindOf } from './kinds';
import { bareName, holdsValue, kindNamed, toldIn, valueIn } from './messages';
import { inOneProtocol } from './oneProtocol';
import { outcomeAmong, outcomeIn, outcomeOf } from './outcome';
import { ballotIn, type Struct, structNamed, structOf } from './struct';

/** How somebody's own log lines are read: a pattern whose named parts say what a line tells. */
export interface LineRule {
  /** What happened; null where a part says it. */
  readonly kind: string | null;
  readonly pattern: RegExp;
}

/**
 * The rules, one a line: a kind or `*`, and a pattern; a kind, `=`, and what somebody calls such messages; or the name of
 * a struct and its fields in braces.
 */
export interface LineRules {
  readonly rules: readonly LineRule[];
  /** Kinds by the {@link bareName} of messages. */
  readonly names: ReadonlyMap<string, string>;
  /** The fields of structs that are printed without them, by the same names. */
  readonly structs: ReadonlyMap<string, readonly string[]>;
  readonly problems: readonly string[];
}

const MOST_RULES = 50;
const LONGEST_RULE = 500;

export function readRules(text: string): LineRules {
  const rules: LineRule[] = [];
  const names = new Map<string, string>();
  const structs = new Map<string, string[]>();
  const problems: string[] = [];
  for (const [index, row] of text.split('\n').slice(0, MOST_RULES).entries()) {
    if (row.trim() === '') continue;
    const [, name = '', source = ''] = /^\s*(\S+)\s+(.*?)\s*$/.exec(row) ?? [];
    if (/^\{[\w\s,]+\}$/.test(source)) {
      structs.set(bareName(name), source.toLowerCase().match(/\w+/g) ?? []);
      continue;
    }
    const kind = name === '*' ? null : kindNamed(name);
    if (kind && source.startsWith('=')) {
      for (const called of source.slice(1).split(',')) names.set(bareName(called), kind);
      continue;
    }
    const problem = kind === undefined ? `${JSON.stringify(name)} is no kind of line` : null;
    const pattern = problem === null ? compiled(source) : problem;
    if (typeof pattern === 'string') problems.push(`line ${index + 1}: ${pattern}`);
    else rules.push({ kind: kind ?? null, pattern });
  }
  if (rules.length === 0 && structs.size > 0)
    problems.push('A pattern must find these structs: keep the lines that begin with *.');
  return { rules, names, structs, problems };
}

function compiled(source: string): RegExp | string {
  if (source === '' || source.length > LONGEST_RULE)
    return `expected a pattern of 1 to ${LONGEST_RULE} characters`;
  try {
    // Go and Python name a part with a P.
    return new RegExp(source.replaceAll('(?P<', '(?<'), 'd');
  } catch (error) {
    return (error as Error).message;
  }
}

/** Longer lines are no log lines, and patterns may take long over them. */
const LONGEST_LINE = 4_000;

/** What was copied from a web page has other spaces, which look the same. */
const seenIn = (line = '') => line.slice(0, LONGEST_LINE).replaceAll('\u00a0', ' ');

/** What the first pattern that fits a line says of it; a pattern with a line break in it also sees the next line. */
export function matchOf(lines: readonly string[], at: number, { rules }: Pick<LineRules, 'rules'>) {
  const line = seenIn(lines[at]).trimEnd();
  for (const rule of rules) {
    const isOfTwo = rule.pattern.source.includes('\\n');
    const text = isOfTwo ? `${line}\n${seenIn(lines[at + 1])}` : line;
    const match = rule.pattern.exec(text);
    if (match) return { rule, match };
  }
  return null;
}

/** The lines that the rules read, as entries; all others are passed over. */
export function entriesByRules(text: string, rules: LineRules): Entries {
  const lines = text.split('\n');
  const entries: Entry[] = [];
  const tests: Entries['tests'][number][] = [];
  const unread: Entries['unread'][number][] = [];
  let count = 0;
  for (const [index, content] of lines.entries()) {
    if (content.trim() === '') continue;
    count++;
    const line = index + 1;
    const found = matchOf(lines, index, rules);
    const fields = found && fieldsIn(found, rules);
    if (typeof fields === 'string') unread.push({ line, reason: fields });
    else if (fields) entries.push({ line, fields, before: content });
    else {
      const title = testIn(content);
      if (title !== null) tests.push({ line, title });
    }
  }
  return { entries: inOneProtocol(entries), unread, tests, lines: count };
}

type Groups = Readonly<Record<string, string | undefined>>;

type Found = NonNullable<ReturnType<typeof matchOf>>;

/** What a line calls its message. */
const nameIn = ({ kind, message }: Groups) =>
  kind ?? (message === undefined ? '' : (structOf(message)?.name ?? ''));

/** The names of messages in these lines that are of no known kind, such as a client's; each once. */
export function unknownNames(lines: readonly string[], rules: LineRules): readonly string[] {
  const names = lines.flatMap((_, at) => {
    const found = matchOf(lines, at, rules);
    return found && !fieldsIn(found, rules) ? nameIn(found.match.groups ?? {}) : [];
  });
  return [...new Set(names)].filter((name) => name !== '');
}

const isAnswer = (kind: string) => ['promise', 'accepted'].includes(kindOf(kind)?.act ?? '');

function structIn(message: string, structs: LineRules['structs']): Struct | null {
  const struct = structOf(message);
  const fields = struct?.fields.has('0') && structs.get(bareName(struct.name));
  return fields ? structNamed(message, fields, fields.findIndex(holdsValue)) : struct;
}

/** Null for a message of another kind, such as a client's; a text says why it cannot be read. */
function fieldsIn(
  { rule, match }: Found,
  { names, structs }: LineRules,
): Entry['fields'] | string | null {
  const groups: Groups = match.groups ?? {};
  const { message, sender, receiver } = groups;
  const struct = message === undefined ? null : structIn(message, structs);
  const name = groups.kind ?? struct?.name ?? '';
  const kind = rule.kind ?? names.get(bareName(name)) ?? kindNamed(name);
  if (kind === undefined) return null;
  const listed = structs.get(bareName(name));
  if (listed && struct?.fields.size === 0)
    return `this ${name} does not have the ${listed.length} fields that are named for it`;
  const told = new Map<string, unknown>(struct ? toldIn(struct, kind) : []);
  for (const part of ['ballot', 'seq', 'value'])
    if (groups[part] !== undefined) told.set(part, groups[part]);
  told.set('kind', kind);
  told.set('from', groups.from ?? sender);
  told.set('to', groups.to ?? receiver);
  told.set('peer', groups.peer ?? sender ?? receiver ?? groups.from);
  if (isAnswer(kind)) {
    // A pattern for all kinds cannot know that an answer has its yes or no where a question has its value.
    const unnamed = rule.kind === null ? outcomeAmong(groups.value ?? '') : null;
    if (unnamed !== null) told.delete('value');
    const named = groups.ok ? (outcomeOf(groups.ok) ?? groups.ok) : struct && outcomeIn(struct);
    told.set('ok', named ?? unnamed);
  }
  const [ballot, value] = [told.get('ballot'), told.get('value')];
  if (typeof ballot === 'string') told.set('ballot', ballotIn(ballot));
  if (typeof value === 'string') told.set('value', valueIn(value));
  return told;
}
