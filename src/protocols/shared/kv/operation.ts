import { memoize } from '#lib/memoize';
import { type Address, CLERK_ADDRESS_BASE, formatAddress } from '#simulator/address';
import type { Value } from '../value.ts';

export type OperationKind = 'get' | 'put' | 'append';

/** An operation on the key/value store. `value` is '' for a get. */
export interface KvRequest {
  readonly op: OperationKind;
  readonly key: string;
  readonly value: string;
}

/**
 * One clerk call, identified by its clerk and an id that starts at 1. It corresponds to the `Op`
 * that the MIT lab stores in the log.
 */
export interface KvOperation extends KvRequest {
  readonly clerk: Address;
  readonly id: number;
}

/**
 * The range of client numbers reserved for the requests in a log that was set up before the run
 * began. Those clients are gone, and no client of a run has such a number.
 */
export const FORMER_CLERKS = { first: 31, last: 99 } as const;

export const isFormerClerk = (clerk: Address): boolean =>
  clerk >= CLERK_ADDRESS_BASE + FORMER_CLERKS.first &&
  clerk <= CLERK_ADDRESS_BASE + FORMER_CLERKS.last;

export { NO_OP } from '../value.ts';

const ENTRY_PATTERN = /^(get|put|append)\((.*)\) C([1-9]\d*)\.([1-9]\d*)$/s;

/**
 * Encodes an operation as a log entry such as `append("k","x") C1.3`. The entry is human-readable,
 * round-trips exactly and never contains a result.
 */
export function encodeOperation({ op, key, value, clerk, id }: KvOperation): Value {
  const list = op === 'get' ? [key] : [key, value];
  return `${op}(${JSON.stringify(list).slice(1, -1)}) ${formatAddress(clerk)}.${id}`;
}

/**
 * Decodes a log entry into an operation. Returns null for a no-op or any other text that is not an
 * encoded operation.
 */
export const decodeOperation = memoize(parse, 100);

function parse(entry: Value): KvOperation | null {
  const match = ENTRY_PATTERN.exec(entry);
  if (!match) return null;
  const [, op, args = '', clerk, id] = match;
  const list = parseStringArray(`[${args}]`);
  if (list?.length !== (op === 'get' ? 1 : 2)) return null;
  const [key = '', value = ''] = list;
  return {
    op: op as OperationKind,
    key,
    value,
    clerk: CLERK_ADDRESS_BASE + Number(clerk),
    id: Number(id),
  };
}

function parseStringArray(json: string): readonly string[] | null {
  try {
    const list = JSON.parse(json) as readonly unknown[];
    return list.every((part) => typeof part === 'string') ? list : null;
  } catch {
    return null;
  }
}

export type OperationId = Pick<KvOperation, 'clerk' | 'id'>;

/** Formats an operation's clerk and number, such as "C1.3". */
export const formatOperationId = ({ clerk, id }: OperationId): string =>
  `${formatAddress(clerk)}.${id}`;

export function isSameOperation(a: OperationId | null, b: OperationId): boolean {
  return a !== null && a.clerk === b.clerk && a.id === b.id;
}
