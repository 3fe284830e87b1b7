import type { KvRequest, OperationKind } from '#protocols/shared/kv/operation';

/** Its length is prime, so every key gets each of these in turn, and a Put soon shortens what Appends have grown. */
const MIX: readonly OperationKind[] = ['put', 'put', 'put', 'append', 'put', 'get', 'put'];
const KEYS = 'abc';
const VALUES: Readonly<Record<OperationKind, readonly string[]>> = {
  put: [...'12345678'],
  append: [...'xyzw'],
  get: [''],
};

/** One character, so that the request fits a cell of the log. */
export function generateValue(op: OperationKind, index: number): string {
  const values = VALUES[op];
  return values[index % values.length] as string;
}

/** The request that Keep sending makes after so many calls. */
export function generateRequest(index: number): KvRequest {
  const op = MIX[index % MIX.length] as OperationKind;
  return { op, key: KEYS.charAt(index % KEYS.length), value: generateValue(op, index) };
}
