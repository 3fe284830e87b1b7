import type { KvRequest, OperationKind } from '#protocols/shared/kv/operation';

/**
 * The repeating sequence of operations that *Keep sending* generates. The keys rotate too, and this
 * sequence has a prime length so that every key gets each operation in turn. A value that Appends
 * have lengthened is therefore soon reset by a Put.
 */
const MIX: readonly OperationKind[] = ['put', 'put', 'put', 'append', 'put', 'get', 'put'];
const KEYS = 'abc';
const VALUES: Readonly<Record<OperationKind, readonly string[]>> = {
  put: [...'12345678'],
  append: [...'xyzw'],
  get: [''],
};

/**
 * Returns the value for a generated request. It is at most one character long, so that the request
 * fits in a cell of the log diagram.
 */
export function generateValue(op: OperationKind, index: number): string {
  const values = VALUES[op];
  return values[index % values.length] as string;
}

/** Returns the request that *Keep sending* makes after `index` earlier calls. */
export function generateRequest(index: number): KvRequest {
  const op = MIX[index % MIX.length] as OperationKind;
  return { op, key: KEYS.charAt(index % KEYS.length), value: generateValue(op, index) };
}
