/**
 * One client call on one key. Times are integers, and the interval from call to return is closed.
 */
interface Call {
  readonly client: string;
  readonly key: string;
  readonly call: number;
  /** Null if the call never returned; it may or may not have taken effect. */
  readonly return: number | null;
}

export interface GetOperation extends Call {
  readonly op: 'get';
  /** The value read, once returned. A key that was never written gives null or ''. */
  readonly result?: string | null;
}

export interface PutOperation extends Call {
  readonly op: 'put';
  readonly value: string;
}

export interface AppendOperation extends Call {
  readonly op: 'append';
  readonly value: string;
  /**
   * The key's value right after the append (DSLabs). Null or absent if the reply carries none (MIT
   * lab).
   */
  readonly result?: string | null;
}

export interface CasOperation extends Call {
  readonly op: 'cas';
  readonly value: readonly [expected: string | null, wanted: string];
  /** Whether the compare-and-swap succeeded. It is set once the call has returned. */
  readonly result?: boolean;
}

export type HistoryOperation = GetOperation | PutOperation | AppendOperation | CasOperation;

/** An entry in a linearization. `operation` is an index into the history. */
export interface LinearizationPoint {
  readonly operation: number;
  /**
   * A time within the operation's interval at which it can have taken effect. These times never
   * decrease along the linearization.
   */
  readonly at: number;
}

/** The value a completed append returned, or null. */
export function getAppendResult(operation: AppendOperation): string | null {
  return operation.return === null ? null : (operation.result ?? null);
}

export function isFailedCas(operation: HistoryOperation): boolean {
  return operation.op === 'cas' && operation.return !== null && operation.result !== true;
}
