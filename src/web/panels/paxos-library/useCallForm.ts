import { useEffect } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { Snapshot } from '#engine/scenario/run';
import type { Address } from '#simulator/address';
import { createKeptState } from '../../hooks/createKeptState.ts';
import { usePageSession, useSession } from '../../hooks/useSession.ts';
import {
  type CallArguments,
  type CallName,
  findCallError,
  getCallArguments,
  NOTHING_TYPED,
  pickCaller,
  submitCall,
  type TypedFields,
} from '../../services/commands/libraryForm.ts';

interface CallForm extends CallArguments {
  /** The error message that says why the latest call was refused, for as long as it is true. */
  readonly error: string | null;
  pick(server: Address): void;
  change(fields: Partial<TypedFields>): void;
  call(name: CallName): void;
}

/** A call that was refused, with the reason and the moment. */
interface Refusal {
  readonly name: CallName;
  readonly reason: string;
  readonly snapshot: Snapshot;
}

const useFields = createKeptState<TypedFields & { readonly refusal: Refusal | null }>({
  ...NOTHING_TYPED,
  refusal: null,
});

/** The state and the actions of the form that calls the Paxos library. */
export function useCallForm(): CallForm {
  const session = usePageSession();
  const [{ refusal, ...typed }, setFields] = useFields(useSession(({ scenario }) => scenario));
  const shown = useSession(useShallow((state) => getCallArguments(state, typed)));
  const isOutdated = useSession(
    (state) =>
      refusal !== null &&
      refusal.snapshot !== state.snapshot &&
      refusal.reason !== findCallError(state, refusal.name, typed),
  );
  useEffect(() => {
    if (isOutdated) setFields({ refusal: null });
  }, [isOutdated, setFields]);
  return {
    ...shown,
    error: refusal?.reason ?? null,
    pick(server) {
      pickCaller(session, server);
      setFields({ refusal: null });
    },
    change: (fields) => setFields({ ...fields, refusal: null }),
    call(name) {
      const reason = submitCall(session, name, typed);
      const { snapshot } = session.store.getState();
      if (reason === null) setFields({ refusal: null, ...(name === 'Start' && NOTHING_TYPED) });
      else setFields({ refusal: { name, reason, snapshot } });
    },
  };
}
