import { sum } from 'd3-array';
import type { Session } from '#engine/session/session';
import { listServersToTry, type RequestOptions } from '#engine/session/state/requestOptions';
import type { SessionState } from '#engine/session/state/state';
import { countQueuedWrites } from '#engine/snapshot/queuedCalls';
import { encodeOperation, formatOperation, type OperationKind } from '#protocols/shared/kv/index';
import { type Address, formatAddress } from '#simulator/address';

const MAX_TEXT_LENGTH = 200;

export interface ClerkCallForm extends RequestOptions {
  readonly clerk: Address;
  readonly op: OperationKind;
  readonly key: string;
  readonly value: string;
}

/** Leaves out the letters that keys usually have, and those that look like digits. */
const SUGGESTED_VALUES = 'xyzuvwpqrstmn';

/** Each Put or Append of a run gets another value, so that they can be told apart. */
export function suggestRequestValue({ snapshot, keepsSending, visitOrigin }: SessionState): string {
  // The field would otherwise change by itself, just as the user wants to type in it.
  if (keepsSending) return SUGGESTED_VALUES.charAt(0);
  const { facts, world } = visitOrigin?.snapshot ?? snapshot;
  const queued = countQueuedWrites(world);
  const written = sum(facts.calls, ({ op }) => Number(op !== 'get'));
  return SUGGESTED_VALUES.charAt((written + queued) % SUGGESTED_VALUES.length);
}

/** Returns an error message, or null on success. */
export function submitClerkCall(session: Session, form: ClerkCallForm): string | null {
  const key = form.key.trim();
  if (key === '') return 'A key is missing.';
  if (key.length > MAX_TEXT_LENGTH || form.value.length > MAX_TEXT_LENGTH)
    return `At most ${MAX_TEXT_LENGTH} characters here.`;
  // A request that is sent during a look at the past must not leave the later ones behind.
  session.visits.goBack();
  const { clerk, op } = form;
  const value = op === 'get' ? '' : form.value;
  const call = { op, key, value, servers: listServersToTry(session.store.getState(), clerk, form) };
  const label = formatOperation(encodeOperation({ ...call, clerk, id: 1 }));
  const { eventIndex, length, isPlayedByHand } = session.store.getState();
  const isSent = session.actions.perform(
    { type: 'call', node: clerk, request: { type: 'call', call } },
    `${formatAddress(clerk)} calls ${label}.`,
  );
  if (isSent && form.autoplay) {
    // The request list already shows it. In the past, the notice also says what was left behind.
    if (eventIndex === length) session.notices.dismissToast();
    if (!isPlayedByHand) session.playback.autoplay();
  }
  return null;
}
