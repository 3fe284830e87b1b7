import type { ItfTrace } from '#engine/export/itf/read';
import { type ItfRecord, type ItfValue, toCanonicalItfString } from '#engine/export/itf/values';
import { MAX_PEERS } from '#engine/scenario/format/limits';
import { appendPointer, describeJsonValue, ParseError } from '#engine/scenario/format/parseError';
import { isObject } from '#engine/scenario/format/primitiveSchemas';
import { shortenValue } from '../lines/shortenValue.ts';
import type { ImportResult } from '../runs/parseLog.ts';
import {
  ANONYMOUS_PROPOSER,
  createNumericBallot,
  type ImportedStep,
  type ImportedTrace,
} from '../trace.ts';

/**
 * Imports a model checker's trace of Lamport's abstract Paxos (variables maxBal, maxVBal, maxVal,
 * msgs). Each message that a state adds to `msgs` becomes one step. The model has no proposers or
 * receivers, and its message set only grows, so redelivery and loss are not visible.
 */
export function importAbstractPaxosItf(trace: ItfTrace): ImportResult {
  try {
    const lines = trace.states.length;
    const run = { title: null, trace: stepsOf(trace) };
    const lineStats = { lines, read: lines, unread: [], unmatched: 0, unknownMessages: [] };
    return { ok: true, runs: [run], lineStats, files: [] };
  } catch (error) {
    if (!(error instanceof ParseError)) throw error;
    return { ok: false, line: 0, reason: `${error.pointer}: ${error.reason}`.replace(/^: /, '') };
  }
}

const VARIABLES = ['maxBal', 'maxVBal', 'maxVal', 'msgs'] as const;

/**
 * Returns the name that a variable has in the trace, or undefined if it is missing. Quint prefixes
 * variable names with module names.
 */
function nameOf({ vars }: ItfTrace, variable: string): string | undefined {
  return vars.find((name) => name === variable || name.endsWith(`::${variable}`));
}

function stepsOf(trace: ItfTrace): ImportedTrace {
  const missing = VARIABLES.filter((name) => nameOf(trace, name) === undefined);
  if (missing.length > 0)
    throw new ParseError(
      '/vars',
      `missing ${missing.join(', ')}: only traces of abstract Paxos can be shown`,
    );
  const acceptors = acceptorsOf(trace);
  const names = acceptors.map(({ name }) => name);
  const known = new Set<string>();
  const steps: ImportedStep[] = [];
  for (const [index, state] of trace.states.entries()) {
    const pointer = appendPointer('/states', index);
    const messages = messagesIn(state.get(nameOf(trace, 'msgs') as string), pointer);
    const fresh = messages.filter(({ text }) => !known.has(text));
    if (messages.length - fresh.length < known.size)
      throw new ParseError(
        appendPointer(pointer, 'msgs'),
        'a message is gone: this set only grows',
      );
    for (const { value, text } of fresh.sort(byType)) {
      known.add(text);
      steps.push(stepOf(value, acceptors, index, pointer));
    }
  }
  return {
    protocol: 'basic',
    peers: names.length,
    voters: { acceptors: names.map((_, i) => i + 1), isDeclared: true },
    shows: 'all',
    isMerged: false,
    names,
    unit: 'state',
    files: [],
    steps,
  };
}

interface Acceptor {
  /** The acceptor's full ITF value as text, which is how messages refer to the acceptor. */
  readonly id: string;
  readonly name: string;
}

function acceptorsOf(trace: ItfTrace): Acceptor[] {
  const name = nameOf(trace, 'maxBal') as string;
  const keys = keysOf(trace.states[0]?.get(name));
  if (keys.length === 0 || keys.length > MAX_PEERS)
    throw new ParseError(appendPointer('/states/0', name), `expected 1 to ${MAX_PEERS} acceptors`);
  const areDisplayNamesDistinct = new Set(keys.map(displayNameOf)).size === keys.length;
  const getName = areDisplayNamesDistinct ? displayNameOf : textOf;
  return keys
    .map((key) => ({ id: textOf(key), name: shortenValue(getName(key)) }))
    .sort((a, b) => (a.name < b.name ? -1 : 1));
}

/**
 * Returns the keys of a TLA+ function. It is normally written as a map, but some tools write a
 * record for string keys and a list for the keys 1, 2, ….
 */
function keysOf(value: ItfValue | undefined): ItfValue[] {
  if (typeof value !== 'object') return [];
  if (value.kind === 'map') return value.pairs.map(([key]) => key);
  if (value.kind === 'list') return value.items.map((_, i) => BigInt(i + 1));
  return value.kind === 'record' ? [...value.fields.keys()] : [];
}

/**
 * Returns the name to show for an acceptor's ITF value. It strips the type suffix that Apalache
 * appends to strings, and writes a variant as "Acceptor(1)".
 */
function displayNameOf(value: ItfValue): string {
  if (typeof value === 'string') return value.replace(/_OF_[A-Z_]+$/, '');
  const tag = isRecord(value) ? value.fields.get('tag') : undefined;
  const content = isRecord(value) ? value.fields.get('value') : undefined;
  if (typeof tag !== 'string' || content === undefined) return textOf(value);
  const argument = displayNameOf(content);
  const isUnit = argument === '()';
  return isUnit ? tag : `${tag}(${argument})`;
}

function textOf(value: ItfValue): string {
  return typeof value === 'string' ? value : toCanonicalItfString(value);
}

interface Message {
  readonly value: ItfRecord;
  readonly text: string;
  readonly type: string;
}

/**
 * Parses the `msgs` set of a state. A message is a record with a `type`, or a Quint variant with a
 * tag and the record as its value.
 */
function messagesIn(set: ItfValue | undefined, pointer: string): Message[] {
  if (typeof set !== 'object' || set.kind !== 'set')
    throw new ParseError(appendPointer(pointer, 'msgs'), 'expected a set');
  return set.items.map((item) => {
    const value = recordOf(item);
    const type = value?.fields.get('type');
    if (!value || typeof type !== 'string' || !Object.hasOwn(ACTION_BY_TYPE, type))
      throw new ParseError(
        appendPointer(pointer, 'msgs'),
        `expected messages of the types ${Object.keys(ACTION_BY_TYPE).join(', ')}, found ${describeJsonValue(type)}`,
      );
    return { value, text: toCanonicalItfString(value), type };
  });
}

function recordOf(item: ItfValue): ItfRecord | null {
  if (!isRecord(item)) return null;
  const [tag, inner] = [item.fields.get('tag'), item.fields.get('value')];
  if (typeof tag !== 'string' || !isRecord(inner)) return item;
  const type = /[12][ab]$/i.exec(tag)?.[0].toLowerCase() ?? tag;
  return { kind: 'record', fields: new Map([...inner.fields, ['type', type]]) };
}

function isRecord(value: ItfValue | undefined): value is ItfRecord {
  return isObject(value) && (value as { kind?: unknown }).kind === 'record';
}

const ACTION_BY_TYPE = {
  '1a': 'prepare',
  '1b': 'promise',
  '2a': 'accept',
  '2b': 'accepted',
} as const;
type Type = keyof typeof ACTION_BY_TYPE;

/** Orders requests before replies when one state adds several messages. */
const byType = (a: Message, b: Message) => (a.type < b.type ? -1 : a.type > b.type ? 1 : 0);

const SLOT = 0;

function stepOf(
  { fields }: ItfRecord,
  acceptors: readonly Acceptor[],
  index: number,
  pointer: string,
): ImportedStep {
  const kind = fields.get('type') as Type;
  const action = ACTION_BY_TYPE[kind];
  const isReply = action === 'promise' || action === 'accepted';
  const from = isReply ? acceptorOf(fieldIn(fields, 'acc'), acceptors, pointer) : null;
  const ballot = createNumericBallot(numberOf(fields.get('bal'), 'bal', pointer));
  const value =
    action === 'accept' || action === 'accepted' ? valueIn(fields, 'val', pointer) : null;
  return {
    line: index,
    at: 0,
    act: action,
    kind,
    peer: from ?? ANONYMOUS_PROPOSER,
    from,
    to: null,
    position: SLOT,
    ballot,
    value,
    promised: null,
    votes: action === 'promise' ? votesIn(fields, pointer) : [],
    cleared: null,
  };
}

type Fields = ItfRecord['fields'];

/** Alternative names of message fields, which Quint's own Paxos example uses. */
const FIELD_ALIASES: Readonly<Record<string, string>> = { acc: 'acceptor', val: 'value' };

function fieldIn(fields: Fields, name: string): ItfValue | undefined {
  return fields.get(name) ?? fields.get(FIELD_ALIASES[name] ?? name);
}

/**
 * Returns the vote that a 1b message reports, as a list of at most one. A negative `mbal` means
 * that there is no vote.
 */
function votesIn(fields: Fields, pointer: string): ImportedStep['votes'] {
  const number = numberOf(fields.get('mbal'), 'mbal', pointer, -1);
  if (number < 0) return [];
  const value = valueIn(fields, 'mval', pointer);
  return [{ position: SLOT, ballot: createNumericBallot(number), value }];
}

function acceptorOf(
  value: ItfValue | undefined,
  acceptors: readonly Acceptor[],
  pointer: string,
): number {
  const given = value === undefined ? null : textOf(value);
  const address = acceptors.findIndex(({ id }) => id === given) + 1;
  if (address > 0) return address;
  throw new ParseError(
    appendPointer(pointer, 'msgs'),
    `expected "acc": one of ${acceptors.map(({ name }) => name).join(', ')}`,
  );
}

const MAX_BALLOT = 1_000_000_000n;

function numberOf(value: ItfValue | undefined, field: string, pointer: string, min = 0): number {
  if (typeof value === 'bigint' && value >= BigInt(min) && value <= MAX_BALLOT)
    return Number(value);
  throw new ParseError(
    appendPointer(pointer, 'msgs'),
    `expected "${field}": a ballot number from ${min} to ${MAX_BALLOT}`,
  );
}

function valueIn(fields: Fields, field: string, pointer: string): string {
  const value = fieldIn(fields, field);
  if (value !== undefined) return textOf(value);
  throw new ParseError(appendPointer(pointer, 'msgs'), `missing "${field}"`);
}
