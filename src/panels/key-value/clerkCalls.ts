import { sum } from 'd3-array';
import { encodeOperation, formatOperation, type OperationKind } from '../../paxos/kv';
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
