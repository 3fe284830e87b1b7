import { sum } from 'd3-array';
import { keyedHash, randomIntBetween } from '../../lib/random';
import {
  encodeOperation,
  formatOperation,
  type OperationKind,
  type QueuedCall,
} from '../../paxos/kv';
import { getProtocol } from '../../protocols/registry';
import type { Snapshot } from '../../scenario/run';
import type { Session } from '../../session/session';
import { type Address, CLERK_ADDRESS_BASE, formatAddress } from '../../sim/address';

const MAX_TEXT_LENGTH = 200;

export interface ClerkCallForm {
  readonly clerk: Address;
  readonly op: OperationKind;
  readonly key: string;
  readonly value: string;
  /** The server to try first; the others follow in order. Null means S1 for C1, S2 for C2 and so on, so that clients race. */
  readonly first: Address | null;
  /** Try no other server. */
  readonly only: boolean;
  readonly autoplay: boolean;
}

/** Leaves out the letters that keys usually have, and those that look like digits. */
const SUGGESTED_VALUES = 'xyzuvwpqrstmn';

/** Each Put or Append of a run gets another value, so that they can be told apart. */
export function suggestRequestValue({ facts, world }: Snapshot): string {
  const queued = sum(world.clerks, ({ state }) => state?.context.queue.size ?? 0);
  const written = sum(facts.calls, ({ op }) => Number(op !== 'get'));
  return SUGGESTED_VALUES.charAt((written + queued) % SUGGESTED_VALUES.length);
}

/** Returns an error message, or null on success. */
export function submitClerkCall(session: Session, form: ClerkCallForm): string | null {
  const key = form.key.trim();
  if (key === '') return 'A key is missing.';
  if (key.length > MAX_TEXT_LENGTH || form.value.length > MAX_TEXT_LENGTH)
    return `At most ${MAX_TEXT_LENGTH} characters here.`;
  const { clerk, op } = form;
  const value = op === 'get' ? '' : form.value;
  const call = { op, key, value, servers: serversOf(session, form) };
  const label = formatOperation(encodeOperation({ ...call, clerk, id: 1 }));
  const { eventIndex, length } = session.store.getState();
  const isSent = session.actions.perform(
    { type: 'call', node: clerk, request: { type: 'call', call } },
    `${formatAddress(clerk)} calls ${label}.`,
  );
  if (isSent && form.autoplay) {
    // The request list already shows it. In the past, the notice also says what was left behind.
    if (eventIndex === length) session.notices.dismissToast();
    session.playback.autoplay();
  }
  return null;
}

function serversOf(session: Session, form: ClerkCallForm): readonly Address[] {
  const { world, protocol } = session.store.getState().snapshot;
  const all = world.nodes.map(({ address }) => address);
  if (form.first === null && getProtocol(protocol).hasLeader) return all;
  const first = form.first ?? ((form.clerk - CLERK_ADDRESS_BASE - 1) % all.length) + 1;
  return form.only ? [first] : [...all.slice(first - 1), ...all.slice(0, first - 1)];
}

/** The number of calls, their rate and the number of distinct keys. */
export interface ClerkWorkload {
  readonly clerk: Address;
  readonly calls: number;
  readonly perSecond: number;
  readonly keys: number;
}

const MAX_CALLS = 200;

/** Starts a mix of operations. Returns an error message, or null on success. */
export function startWorkload(session: Session, workload: ClerkWorkload): string | null {
  const { clerk, calls, perSecond, keys } = workload;
  if (!(calls >= 1 && calls <= MAX_CALLS)) return `A workload has 1 to ${MAX_CALLS} calls.`;
  if (!(perSecond > 0 && perSecond <= 1000))
    return 'The rate is a number of calls per second, up to 1000.';
  if (!(keys >= 1 && keys <= 26)) return 'A workload uses 1 to 26 keys.';
  const { world } = session.store.getState().snapshot;
  const servers = world.nodes.map(({ address }) => address);
  // Seeded by the run's seed, the clerk and its call count, so the same point in a run gives the
  // same workload.
  const made = world.clerks.find(({ address }) => address === clerk)?.state?.context.calls ?? 0;
  const drawn = Array.from({ length: Math.floor(calls) }, (_, i) =>
    randomCall(keyedHash(world.seed, 'workload', clerk, made + i), workload, servers, i),
  );
  session.actions.perform(
    { type: 'call', node: clerk, request: { type: 'workload', calls: drawn } },
    `${formatAddress(clerk)} starts a workload of ${drawn.length} calls.`,
  );
  return null;
}

const MIX: readonly OperationKind[] = ['get', 'append', 'put', 'append', 'get'];

function randomCall(
  random: number,
  { keys, perSecond, clerk }: ClerkWorkload,
  servers: readonly Address[],
  i: number,
): QueuedCall {
  const op = MIX[randomIntBetween(keyedHash(random, 1), 0, MIX.length - 1)] as OperationKind;
  const key = String.fromCharCode(
    97 + randomIntBetween(keyedHash(random, 2), 0, Math.floor(keys) - 1),
  );
  const first = randomIntBetween(keyedHash(random, 3), 0, servers.length - 1);
  const mean = 1000 / perSecond;
  const pauseMs = Math.max(
    1,
    randomIntBetween(keyedHash(random, 4), Math.round(mean / 2), Math.round(1.5 * mean)),
  );
  const value = op === 'get' ? '' : `${formatAddress(clerk).toLowerCase()}${i} `;
  return {
    op,
    key,
    value,
    servers: [...servers.slice(first), ...servers.slice(0, first)],
    pauseMs,
  };
}
