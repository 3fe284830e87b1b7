import { useShallow } from 'zustand/react/shallow';
import { listBetween } from '#engine/history/traceQueries';
import { getCaller } from '#engine/session/state/requestOptions';
import type { SessionState } from '#engine/session/state/state';
import { isUp } from '#engine/snapshot/obstacles';
import { type Address, formatAddress } from '#simulator/address';
import { createKeptState } from '../../hooks/createKeptState';
import { usePageSession, useSession } from '../../hooks/useSession';
import {
  callDone,
  callStart,
  callStatus,
  suggestInstance,
  suggestValue,
} from '../../services/commands/serverCalls';

export type CallName = 'Start' | 'Status' | 'Done';

/** What the user has typed since the latest Start. A field that is null shows a suggestion. */
interface TypedFields {
  readonly seq: string | null;
  readonly value: string | null;
}

/** The server and the arguments with which the form's buttons would call the library. */
interface CallArguments {
  readonly server: Address;
  readonly seq: string;
  readonly value: string;
  /**
   * The seq for Status and Done. Until the user types a seq, it is that of the latest Start,
   * because the suggested seq is an instance that nobody has decided yet.
   */
  readonly askedSeq: string;
}

interface CallForm extends CallArguments {
  /** Why the latest call was refused. */
  readonly error: string | null;
  pick(server: Address): void;
  change(fields: Partial<TypedFields>): void;
  call(name: CallName): void;
}

const NOTHING_TYPED: TypedFields = { seq: null, value: null };

const useFields = createKeptState<TypedFields & { readonly error: string | null }>({
  ...NOTHING_TYPED,
  error: null,
});

function getArguments(state: SessionState, typed: TypedFields): CallArguments {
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

/** The state and the actions of the form that calls the Paxos library. */
export function useCallForm(): CallForm {
  const session = usePageSession();
  const [{ error, ...typed }, setFields] = useFields(useSession(({ scenario }) => scenario));
  const shown = useSession(useShallow((state) => getArguments(state, typed)));

  function pick(caller: Address): void {
    session.setRequestOptions({ ...session.store.getState().requestOptions, caller });
    setFields({ error: null });
  }

  /** Returns an error message, or null on success. */
  function makeCall(name: CallName): string | null {
    // Status may ask about the past. Another call during a look at the past must not leave the later ones behind.
    if (name !== 'Status') session.visits.goBack();
    const state = session.store.getState();
    // The fields on the screen may be a few frames behind the run.
    const { server, seq, value, askedSeq } = getArguments(state, typed);
    if (!isUp(state.snapshot.world, server)) return `${formatAddress(server)} is not running.`;
    pick(server);
    if (name === 'Status') return callStatus(session, server, askedSeq);
    const refusal =
      name === 'Done'
        ? callDone(session, server, askedSeq)
        : callStart(session, server, seq, value);
    if (refusal !== null) return refusal;
    // The caption tells of the call. In the past, the notice also says what was left behind.
    if (state.eventIndex === state.length) session.notices.dismissToast();
    if (name === 'Done') return null;
    setFields(NOTHING_TYPED);
    if (!state.requestOptions.autoplay) session.playback.pause();
    else if (!state.isPlayedByHand) session.playback.autoplay();
    return null;
  }

  return {
    ...shown,
    error,
    pick,
    change: (fields) => setFields({ ...fields, error: null }),
    call: (name) => setFields({ error: makeCall(name) }),
  };
}
