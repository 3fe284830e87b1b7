import { bisector } from 'd3-array';
import type { Address } from '#simulator/address';
import type { KvOperation } from './operation.ts';

/**
 * The contents of the key/value store, sorted by key. They are pairs rather than an object, because
 * a key can be any text, including `__proto__`.
 */
export type KvDatabase = readonly (readonly [key: string, value: string])[];

/** A clerk's last applied operation and its result. */
export interface ClerkSession {
  readonly clerk: Address;
  readonly id: number;
  /**
   * The operation's result. For a get, it is the value, or null if the key is absent. For a put, it
   * is ''. For an append, it is '' unless appends return the new value.
   */
  readonly result: string | null;
}

/** The result of applying the log; identical on replicas that have applied the same prefix. */
export interface KvState {
  readonly database: KvDatabase;
  /**
   * The latest applied operation of each clerk, for detecting duplicates. A clerk's next call
   * acknowledges the previous one, whose result is then dropped.
   */
  readonly sessions: readonly ClerkSession[];
}

export const EMPTY_KV_STATE: KvState = { database: [], sessions: [] };

const BY_KEY = bisector(([key]: KvDatabase[number]) => key);

/** The index of the key, or the index at which to insert it. */
function findKeyIndex(database: KvDatabase, key: string): number {
  return BY_KEY.left(database, key);
}

export function lookUpKey(database: KvDatabase, key: string): string | null {
  const entry = database[findKeyIndex(database, key)];
  return entry?.[0] === key ? entry[1] : null;
}

function write(database: KvDatabase, key: string, value: string): KvDatabase {
  const index = findKeyIndex(database, key);
  const entry = [key, value] as const;
  return database[index]?.[0] === key
    ? database.with(index, entry)
    : database.toSpliced(index, 0, entry);
}

/** The clerk's session if this operation was already applied, otherwise null. */
export function findAnsweringSession(
  state: KvState,
  { clerk, id }: Pick<KvOperation, 'clerk' | 'id'>,
): ClerkSession | null {
  const session = state.sessions.find((known) => known.clerk === clerk);
  return session && session.id >= id ? session : null;
}

/** The result of an append: nothing in the MIT lab, the new value in DSLabs. */
export type AppendAnswer = 'nothing' | 'value';

/** Applies an operation at most once; a repeated log entry changes nothing. */
export function applyOperation(
  state: KvState,
  operation: KvOperation,
  appendAnswer: AppendAnswer = 'nothing',
): KvState {
  if (findAnsweringSession(state, operation)) return state;
  return executeOperation(state, operation, appendAnswer, withLatestSession);
}

/** Returns the sessions with `latest` in place of its clerk's previous session. */
export function withLatestSession(
  sessions: readonly ClerkSession[],
  latest: ClerkSession,
): readonly ClerkSession[] {
  return [...sessions.filter((known) => known.clerk !== latest.clerk), latest];
}

/** Executes an operation without checking for duplicates. */
export function executeOperation(
  state: KvState,
  { op, key, value, clerk, id }: KvOperation,
  appendAnswer: AppendAnswer,
  updateSessions: typeof withLatestSession,
): KvState {
  const before = lookUpKey(state.database, key);
  const after = op === 'put' ? value : (before ?? '') + value;
  const database = op === 'get' ? state.database : write(state.database, key, after);
  const answer = op === 'append' && appendAnswer === 'value' ? after : '';
  const session = { clerk, id, result: op === 'get' ? before : answer };
  return { database, sessions: updateSessions(state.sessions, session) };
}
