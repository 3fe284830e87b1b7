/*
 * Computes the values in the form with which the user calls the Paxos library, and implements its
 * Start, Status and Done buttons.
 */

import { listBetween } from '#engine/history/traceQueries';
import type { Session } from '#engine/session/session';
import { getCaller } from '#engine/session/state/requestOptions';
import type { SessionState } from '#engine/session/state/state';
import { isUp } from '#engine/snapshot/obstacles';
import { parseWholeNumber } from '#lib/typedNumber';
import { type Address, formatAddress } from '#simulator/address';
import {
  callDone,
  callStart,
  findSeqError,
  findStartError,
  suggestInstance,
  suggestValue,
} from './serverCalls.ts';

export type CallName = 'Start' | 'Status' | 'Done';

/**
 * What the user has typed into the Paxos library form since the latest Start. A field is null if
 * nothing was typed, and then shows a suggested value.
 */
export interface TypedFields {
  readonly seq: string | null;
  readonly value: string | null;
}

/**
 * The server and the arguments with which the buttons of the Paxos library form would call Start,
 * Status or Done.
 */
export interface CallArguments {
  readonly server: Address;
  readonly seq: string;
  readonly value: string;
  /**
   * The instance number that the form passes to the Paxos library's Status and Done calls. Until
   * the user types a number, it is the instance of the latest Start call. The suggested `seq` would
   * be of no use, because nobody has decided that instance yet.
   */
  readonly askedSeq: string;
}

export const NOTHING_TYPED: TypedFields = { seq: null, value: null };

export function getCallArguments(state: SessionState, typed: TypedFields): CallArguments {
  const { snapshot, trace, eventIndex } = state;
  const server = getCaller(state);
  const seq = typed.seq ?? String(suggestInstance(snapshot, server));
  const starts = listBetween(trace.libraryCalls, 0, eventIndex).filter(
    ({ name }) => name === 'Start',
  );
  return {
    server,
    seq,
    value: typed.value ?? suggestValue(starts.length),
    askedSeq: typed.seq ?? String(starts.at(-1)?.seq ?? seq),
  };
}

/** Sets the server at which the form's buttons call the Paxos library. */
export function pickCaller({ store, setRequestOptions }: Session, caller: Address): void {
  setRequestOptions({ ...store.getState().requestOptions, caller });
}

/** Returns the reason why the form cannot make this call now, or null if it can. */
export function findCallError(
  state: SessionState,
  name: CallName,
  typed: TypedFields,
): string | null {
  const { server, seq, value, askedSeq } = getCallArguments(state, typed);
  const { world } = (name !== 'Status' && state.visitOrigin?.snapshot) || state.snapshot;
  if (!isUp(world, server)) return `${formatAddress(server)} is not running.`;
  return name === 'Start' ? findStartError(seq, value) : findSeqError(askedSeq);
}

/**
 * Calls Start, Status or Done at the server chosen in the Paxos library form. Returns an error
 * message, or null on success.
 */
export function submitCall(session: Session, name: CallName, typed: TypedFields): string | null {
  const { visits, store, notices, playback } = session;
  const error = findCallError(store.getState(), name, typed);
  if (error !== null) return error;
  // The arguments are those that the form shows, also while the user looks at the past.
  const { server, seq, value, askedSeq } = getCallArguments(store.getState(), typed);
  // Status may ask about the past. Start or Done would discard the later calls there, so return to
  // the latest event first.
  if (name !== 'Status') visits.goBack();
  const { eventIndex, length, requestOptions, isPlayedByHand } = store.getState();
  // Otherwise Undo would change the chosen server back to that of an earlier call.
  pickCaller(session, server);
  if (name === 'Status') {
    session.callStatus({ server, seq: parseWholeNumber(askedSeq) });
    return null;
  }
  const refusal =
    name === 'Done' ? callDone(session, server, askedSeq) : callStart(session, server, seq, value);
  if (refusal !== null) return refusal;
  // The caption already reports the call. Keep the notification only for a call in the past, where
  // it also lists the discarded actions.
  if (eventIndex === length) notices.dismissToast();
  if (name === 'Done') return null;
  if (!requestOptions.autoplay) playback.pause();
  else if (!isPlayedByHand) playback.autoplay();
  return null;
}
