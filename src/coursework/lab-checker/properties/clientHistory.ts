import { checkLinearizability } from '#engine/safety/linearizability/check';
import { linearizableProperty } from '#engine/safety/properties/linearizable';
import type { HistoryOperation } from '#protocols/api/callHistory';
import type { ClientHistory, ImportedTrace } from '../trace.ts';
import type { ImportedPropertyVerdict } from './property.ts';
import { citeLines, formatImportedValue } from './sentenceParts.ts';

// The requests and replies of DSLabs clients, checked for linearizability.

/**
 * A logged DSLabs client request, either sent or received, or a reply that has reached its client.
 */
export interface ClientEvent {
  readonly line: number;
  readonly client: string;
  /** The client's sequence number; null if the message has none. */
  readonly number: string | null;
  readonly isReply: boolean;
  readonly op: 'put' | 'get' | 'append';
  /**
   * The key that a request operates on. It is null in a reply, and in a request that could not be
   * parsed.
   */
  readonly key: string | null;
  /** The value argument of a request, or the result in a reply. */
  readonly value: string | null;
  /** The command or result as printed. */
  readonly text: string;
}

export const isClientName = (name: string | undefined): name is string =>
  /client/i.test(name ?? '');

const COMMAND = /\b(Put|Get|Append)\(key=(?:([^(),]*)(?:, value=([^()]*))?\))?/;
const RESULT = /\b(?:(Put)Ok\(\)|(Get|Append)Result\(value=([^()]*)\)|KeyNotFound\(\))/;
const SEQUENCE_NUMBERS = [/(?:seq|num)\w{0,20}=(\d+)[,)]/i, /(?:id|count)\w{0,20}=(\d+)[,)]/i];

/**
 * Parses a DSLabs client's request or the reply to one. Returns null if the message has no command
 * or result of the key/value store.
 */
export function parseClientEvent(
  line: number,
  client: string,
  message: string,
  isReply: boolean,
): ClientEvent | null {
  const match = (isReply ? RESULT : COMMAND).exec(message);
  if (!match) return null;
  const [text, first, second, value = null] = match;
  const rest = message.replace(text, '');
  const number = SEQUENCE_NUMBERS.map((pattern) => pattern.exec(rest)?.[1]).find(Boolean) ?? null;
  const op = (first ?? second ?? 'get').toLowerCase() as ClientEvent['op'];
  return { line, client, number, isReply, op, key: isReply ? null : (second ?? null), value, text };
}

/**
 * Pairs the clients' requests and replies into calls, for the linearizability check. A call lasts
 * from the first line with its request to the first reply with its sequence number.
 */
export function toClientHistory(events: readonly ClientEvent[]): ClientHistory {
  const calls = new Map<string, { request: ClientEvent; reply: ClientEvent | null }>();
  for (const event of events) {
    if (event.number === null) return { problem: 'they have no sequence number' };
    const id = `${event.client} ${event.number}`;
    const call = calls.get(id);
    const fits = event.isReply
      ? call?.request.op === event.op
      : event.key !== null && (call?.request ?? event).text === event.text;
    if (!fits) return { problem: 'some could not be parsed or matched with each other' };
    if (!call) calls.set(id, { request: event, reply: null });
    else if (event.isReply) call.reply ??= event;
  }
  const operations = [...calls.values()].map(({ request, reply }) => toOperation(request, reply));
  // The result of an append cannot be computed from a value that was shortened to a hash.
  const appended = new Set(operations.filter(({ op }) => op === 'append').map(({ key }) => key));
  const skipped = new Set<string | null>();
  for (const { request, reply } of calls.values())
    if (appended.has(request.key ?? '') && SHORTENED.test(`${request.value} ${reply?.value}`))
      skipped.add(request.key);
  return { calls: operations.filter(({ key }) => !skipped.has(key)), skippedKeys: skipped.size };
}

const SHORTENED = /\.\.\.#[\da-f]{16}/;

function toOperation(request: ClientEvent, reply: ClientEvent | null): HistoryOperation {
  const { client, op, key, value, line } = request;
  const call = { client, key: key ?? '', call: line, return: reply?.line ?? null };
  const result = reply?.value ?? null;
  if (op === 'get') return { ...call, op, result };
  return op === 'put'
    ? { ...call, op, value: value ?? '' }
    : { ...call, op, value: value ?? '', result };
}

const SEARCH_LIMITS = { steps: 1_000_000, bytes: 128 * 1024 * 1024 };

/**
 * Checks that the clients' calls are linearizable. If the search exceeds its limits, the calls
 * count as unchecked (`untold`).
 */
export function checkClientCalls(
  trace: ImportedTrace,
  calls: readonly HistoryOperation[],
): ImportedPropertyVerdict {
  const { id: property, says } = linearizableProperty;
  const result = checkLinearizability(calls, SEARCH_LIMITS);
  const verdict = { property, says, judged: calls.length, untold: 0, violation: null, doubt: null };
  if (result.verdict === 'linearizable') return verdict;
  if (result.verdict === 'unknown') return { ...verdict, judged: 0, untold: calls.length };
  const stuck = calls[result.stuck] as HistoryOperation;
  const line = stuck.return ?? stuck.call;
  const step = Math.max(
    0,
    trace.steps.findLastIndex((it) => it.line <= line),
  );
  const found = { property, says, line, step, slot: null };
  // If the search for the first offending call gave up, the prefix ends earlier.
  const explained = new Set(result.prefix.map(({ operation }) => operation));
  if (
    calls.some((it, i) => it.key === stuck.key && (it.return ?? line) < line && !explained.has(i))
  ) {
    const sentence = `No order of the calls on ${formatImportedValue(stuck.key)} up to this line explains their results.`;
    return { ...verdict, violation: { ...found, sentence, because: [] } };
  }
  const write = result.prefix
    .map(({ operation }) => calls[operation])
    .findLast((it) => it?.op !== 'get');
  const because = write ? [write.return ?? write.call] : [];
  const describe = (value: unknown) =>
    typeof value === 'string' ? formatImportedValue(value) : 'no value';
  const returned = describe('result' in stuck ? stuck.result : null);
  const sentence = `${stuck.client}'s ${stuck.op} of ${formatImportedValue(stuck.key)} returns ${returned}, but no order of the calls explains that: the key had ${describe(result.holds)}${write ? ` ${citeLines(trace, ...because)}` : ''}.`;
  return { ...verdict, violation: { ...found, sentence, because } };
}
