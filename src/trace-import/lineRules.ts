import { normalizeProtocolKinds } from './inferProtocol';
import { findLineKind } from './lineKinds';
import { MESSAGE_PATTERNS } from './lineRulePresets';
import { findTestTitle, type LogEntry, type ParsedLogEntries } from './logEntries';
import {
  extractMessageFields,
  guessKindFromName,
  isValueField,
  normalizeTypeName,
  parseLoggedValue,
} from './messageNames';
import {
  normalizeBallotText,
  type PrintedStruct,
  parsePositionalStruct,
  parseStruct,
} from './printedStruct';
import { findOkInStruct, findOkInWords, parseOkWord } from './replyStatus';

/**
 * A user-supplied pattern for custom log lines. Its named groups supply the fields of the entry.
 */
export interface LineRule {
  /** The kind of line; null if a group supplies it. */
  readonly kind: string | null;
  readonly pattern: RegExp;
}

/**
 * Parsed rules. Each line of the source is one of: a kind or `*` and a pattern; a kind, `=` and the
 * user's names for such messages; or a struct name and its fields in braces.
 */
export interface LineRules {
  readonly rules: readonly LineRule[];
  /** Maps the {@link normalizeTypeName} of a message to its kind. */
  readonly names: ReadonlyMap<string, string>;
  /** Field names of structs that are printed without them, keyed the same way. */
  readonly structs: ReadonlyMap<string, readonly string[]>;
  readonly problems: readonly string[];
}

/** Maps a message that is not part of Paxos, so that it no longer counts as unknown. */
export const IGNORED_KIND = 'ignore';

/** What an unknown message name can be mapped to. */
export const MAPPABLE_KINDS = [
  'prepare',
  'promise',
  'accept',
  'accepted',
  'reject',
  'decided',
  'heartbeat',
  IGNORED_KIND,
] as const;

/**
 * Returns the rules with a line such as "promise = Paxos1b", which replaces any earlier mapping of
 * that name. A null kind only removes it. Rules that consist of such lines alone use the built-in
 * patterns.
 */
export function setMessageKind(rules: string, name: string, kind: string | null): string {
  const rows = rules.split('\n').flatMap((row) => {
    const [, mapped, list] = /^\s*(\S+)\s+=(.*)$/.exec(row.trimEnd()) ?? [];
    if (list === undefined) return row.trim() === '' ? [] : [row];
    const others = list
      .split(',')
      .filter((it) => normalizeTypeName(it) !== normalizeTypeName(name));
    return others.length === 0 ? [] : [`${mapped} = ${others.join(',').trim()}`];
  });
  return [...rows, ...(kind === null ? [] : [`${kind} = ${name}`])].join('\n');
}

const MAX_RULES = 50;
const MAX_RULE_LENGTH = 500;

export function parseLineRules(text: string): LineRules {
  const rules: LineRule[] = [];
  const names = new Map<string, string>();
  const structs = new Map<string, string[]>();
  const problems: string[] = [];
  for (const [index, row] of text.split('\n').slice(0, MAX_RULES).entries()) {
    if (row.trim() === '') continue;
    const [, name = '', source = ''] = /^\s*(\S+)\s+(.*?)\s*$/.exec(row) ?? [];
    if (/^\{[\w\s,]+\}$/.test(source)) {
      structs.set(normalizeTypeName(name), source.toLowerCase().match(/\w+/g) ?? []);
      continue;
    }
    const kind = name === '*' ? null : guessKindFromName(name);
    if (name === IGNORED_KIND && source.startsWith('=')) {
      for (const called of source.slice(1).split(',')) names.set(normalizeTypeName(called), name);
      continue;
    }
    if (kind && source.startsWith('=')) {
      for (const called of source.slice(1).split(',')) names.set(normalizeTypeName(called), kind);
      continue;
    }
    const problem = kind === undefined ? `${JSON.stringify(name)} is no kind of line` : null;
    const pattern = problem === null ? compiled(source) : problem;
    if (typeof pattern === 'string') problems.push(`line ${index + 1}: ${pattern}`);
    else rules.push({ kind: kind ?? null, pattern });
  }
  if (rules.length === 0 && structs.size === 0 && names.size > 0)
    return { rules: parseLineRules(MESSAGE_PATTERNS).rules, names, structs, problems };
  if (rules.length === 0 && structs.size > 0)
    problems.push('A pattern must find these structs: keep the lines that begin with *.');
  return { rules, names, structs, problems };
}

function compiled(source: string): RegExp | string {
  if (source === '' || source.length > MAX_RULE_LENGTH)
    return `expected a pattern of 1 to ${MAX_RULE_LENGTH} characters`;
  try {
    // Go and Python write named groups as (?P<name>…).
    return new RegExp(source.replaceAll('(?P<', '(?<'), 'd');
  } catch (error) {
    return (error as Error).message;
  }
}

/** Longer lines are unlikely to be log lines, and could make patterns slow. */
const MAX_LINE_LENGTH = 4_000;

/** Text copied from a web page may contain non-breaking spaces. */
const normalizeLine = (line = '') => line.slice(0, MAX_LINE_LENGTH).replaceAll('\u00a0', ' ');

/**
 * Returns the first rule that matches. A pattern that contains a line break also sees the next
 * line.
 */
export function matchLine(
  lines: readonly string[],
  at: number,
  { rules }: Pick<LineRules, 'rules'>,
) {
  const line = normalizeLine(lines[at]).trimEnd();
  for (const rule of rules) {
    const spansTwoLines = rule.pattern.source.includes('\\n');
    const text = spansTwoLines ? `${line}\n${normalizeLine(lines[at + 1])}` : line;
    const match = rule.pattern.exec(text);
    if (match) return { rule, match };
  }
  return null;
}

/** Skips lines that no rule matches. */
export function parseEntriesWithRules(text: string, rules: LineRules): ParsedLogEntries {
  const lines = text.split('\n');
  const entries: LogEntry[] = [];
  const tests: ParsedLogEntries['tests'][number][] = [];
  const unread: ParsedLogEntries['unread'][number][] = [];
  const unknownNames: string[] = [];
  let count = 0;
  for (const [index, content] of lines.entries()) {
    if (content.trim() === '') continue;
    count++;
    const line = index + 1;
    const found = matchLine(lines, index, rules);
    const fields = found && fieldsIn(found, rules);
    if (typeof fields === 'string') unread.push({ line, reason: fields });
    else if (fields) entries.push({ line, fields, before: content });
    else if (found) {
      const name = nameIn(found.match.groups ?? {});
      if (name !== '' && !rules.names.has(normalizeTypeName(name))) unknownNames.push(name);
    } else {
      const title = findTestTitle(content);
      if (title !== null) tests.push({ line, title });
    }
  }
  return { entries: normalizeProtocolKinds(entries), unread, tests, unknownNames, lines: count };
}

type Groups = Readonly<Record<string, string | undefined>>;

type Found = NonNullable<ReturnType<typeof matchLine>>;

/** The message name used on the line. */
const nameIn = ({ kind, message }: Groups) =>
  kind ?? (message === undefined ? '' : (parseStruct(message)?.name ?? ''));

/** Distinct message names that map to no known kind, such as client messages. */
export function findUnknownMessageNames(
  lines: readonly string[],
  rules: LineRules,
): readonly string[] {
  const names = lines.flatMap((_, at) => {
    const found = matchLine(lines, at, rules);
    return found && !fieldsIn(found, rules) ? nameIn(found.match.groups ?? {}) : [];
  });
  return [...new Set(names)].filter((name) => name !== '');
}

const isReply = (kind: string) => ['promise', 'accepted'].includes(findLineKind(kind)?.act ?? '');

function structIn(message: string, structs: LineRules['structs']): PrintedStruct | null {
  const struct = parseStruct(message);
  const fields = struct?.fields.has('0') && structs.get(normalizeTypeName(struct.name));
  return fields ? parsePositionalStruct(message, fields, fields.findIndex(isValueField)) : struct;
}

/** Returns the fields, null for an unrelated message such as a client's, or an error message. */
function fieldsIn(
  { rule, match }: Found,
  { names, structs }: LineRules,
): LogEntry['fields'] | string | null {
  const groups: Groups = match.groups ?? {};
  const { message, sender, receiver } = groups;
  const struct = message === undefined ? null : structIn(message, structs);
  const name = groups.kind ?? struct?.name ?? '';
  const kind = rule.kind ?? names.get(normalizeTypeName(name)) ?? guessKindFromName(name);
  if (kind === undefined || kind === IGNORED_KIND) return null;
  const listed = structs.get(normalizeTypeName(name));
  if (listed && struct?.fields.size === 0)
    return `this ${name} does not have the ${listed.length} fields that are named for it`;
  const entryFields = new Map<string, unknown>(struct ? extractMessageFields(struct, kind) : []);
  for (const part of ['ballot', 'seq', 'value'])
    if (groups[part] !== undefined) entryFields.set(part, groups[part]);
  entryFields.set('kind', kind);
  entryFields.set('from', groups.from ?? sender);
  entryFields.set('to', groups.to ?? receiver);
  entryFields.set('peer', groups.peer ?? sender ?? receiver ?? groups.from);
  if (isReply(kind)) {
    // A catch-all pattern captures a reply's ok flag in the position where a request has its value.
    const unnamed = rule.kind === null ? findOkInWords(groups.value ?? '') : null;
    if (unnamed !== null) entryFields.delete('value');
    const named = groups.ok
      ? (parseOkWord(groups.ok) ?? groups.ok)
      : struct && findOkInStruct(struct);
    entryFields.set('ok', named ?? unnamed);
  }
  const [ballot, value] = [entryFields.get('ballot'), entryFields.get('value')];
  if (typeof ballot === 'string') entryFields.set('ballot', normalizeBallotText(ballot));
  if (typeof value === 'string') entryFields.set('value', parseLoggedValue(value));
  return entryFields;
}
