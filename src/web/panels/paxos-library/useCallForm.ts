import { useShallow } from 'zustand/react/shallow';
import type { Address } from '#simulator/address';
import { createKeptState } from '../../hooks/createKeptState.ts';
import { usePageSession, useSession } from '../../hooks/useSession.ts';
import {
  type CallArguments,
  type CallName,
  getCallArguments,
  NOTHING_TYPED,
  pickCaller,
  submitCall,
  type TypedFields,
} from '../../services/commands/libraryForm.ts';

interface CallForm extends CallArguments {
  /** The error message that says why the latest call was refused, or null if it succeeded. */
  readonly error: string | null;
  pick(server: Address): void;
  change(fields: Partial<TypedFields>): void;
  call(name: CallName): void;
}

const useFields = createKeptState<TypedFields & { readonly error: string | null }>({
  ...NOTHING_TYPED,
  error: null,
});

/** The state and the actions of the form that calls the Paxos library. */
export function useCallForm(): CallForm {
  const session = usePageSession();
  const [{ error, ...typed }, setFields] = useFields(useSession(({ scenario }) => scenario));
  const shown = useSession(useShallow((state) => getCallArguments(state, typed)));
  return {
    ...shown,
    error,
    pick(server) {
      pickCaller(session, server);
      setFields({ error: null });
    },
    change: (fields) => setFields({ ...fields, error: null }),
    call(name) {
      const refusal = submitCall(session, name, typed);
      setFields({ error: refusal, ...(name === 'Start' && refusal === null && NOTHING_TYPED) });
    },
  };
}
