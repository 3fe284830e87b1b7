import { shortenText } from '#lib/shortenText';
import { formatAddress } from '#simulator/address';
import { decodeOperation } from './kv/index.ts';
import { decodeReconfiguration, formatReconfiguration } from './reconfiguration.ts';
import { formatShortValue as shortText } from './ruleText.ts';
import type { Value } from './value.ts';

/** A compact label for a log cell, distinguishable without colour. */
export interface LogEntryLabel {
  /**
   * The label's text: `a=1` for a put, `a+=1` for an append, `get a`, `no-op`, or `use S2,S3,S5`
   * for new acceptors. Other values are unchanged.
   */
  readonly text: string;
  /** The clerk's name, such as "C1"; null if no clerk sent it. */
  readonly owner: string | null;
}

const OPERATOR = { put: '=', append: '+=' } as const;

export function getLogEntryLabel(value: Value): LogEntryLabel {
  const members = decodeReconfiguration(value);
  if (members) return { text: formatReconfiguration(members), owner: null };
  const operation = decodeOperation(value);
  if (!operation) return { text: value, owner: null };
  const { op, key, value: argument, clerk } = operation;
  const text = op === 'get' ? `get ${key}` : `${key}${OPERATOR[op]}${argument}`;
  return { text, owner: formatAddress(clerk) };
}

/**
 * The length, including the ellipsis, below which a key is not shortened. In a very short label,
 * the limit is a third of the label instead.
 */
const MIN_KEY_LENGTH = 4;

const fitText = (text: string, maxLength: number): string =>
  text.length > maxLength ? shortenText(text, maxLength - 1) : text;

/**
 * Returns a log entry's label, shortened to at most `maxLength` characters. The key is shortened
 * first, because it is the values that distinguish requests.
 */
export function shortenEntryLabel(value: Value, maxLength: number): string {
  const { text } = getLogEntryLabel(value);
  if (text.length <= maxLength) return text || '""';
  const operation = decodeOperation(value);
  if (!operation || operation.op === 'get') return fitText(text, maxLength);
  const operator = OPERATOR[operation.op];
  const room = maxLength - operator.length;
  const minKeyLength = Math.min(MIN_KEY_LENGTH, Math.floor(maxLength / 3));
  const key = fitText(operation.key, Math.max(minKeyLength, room - operation.value.length));
  return `${key}${operator}${fitText(operation.value, room - key.length)}`;
}

/**
 * Formats a log entry briefly for use inside a sentence, followed by its client if it has one, as
 * in "a=x C1".
 */
export function formatShortEntry(value: Value): string {
  const { text, owner } = getLogEntryLabel(value);
  if (decodeReconfiguration(value)) return text;
  return owner ? `${shortText(text)} ${owner}` : shortText(text);
}

/** A log entry as a noun in a sentence, with its client if it has one: "C1’s a=x". */
export function nameShortEntry(value: Value): string {
  const { text, owner } = getLogEntryLabel(value);
  return owner && !decodeReconfiguration(value)
    ? `${owner}’s ${shortText(text)}`
    : formatShortEntry(value);
}

/** Whether a plain value reads like a client's request, such as `a=1`, `get a` or `Put(a, 1)`. */
export const resemblesRequest = (value: Value): boolean =>
  decodeOperation(value) === null && /^[^=]+=|^\s*(get|put|append)[\s(]/i.test(value);
