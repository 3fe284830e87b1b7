import type { Scenario } from '#engine/scenario/format/index';
import { getRoute } from '#engine/session/state/requestOptions';
import type { OperationKind } from '#protocols/shared/kv/index';
import type { Address } from '#simulator/address';
import { createKeptState } from '../../hooks/createKeptState.ts';
import { usePageSession, useSession } from '../../hooks/useSession.ts';
import { findRequestError, listRequestValues, submitClerkCall } from './clerkCalls.ts';

interface RequestFields {
  readonly key: string;
  /** The value that the user has typed, or null if they have not typed one yet. */
  readonly value: string | null;
}

interface KeptFields extends RequestFields {
  /**
   * The scenario in which sending these fields failed validation. It is reset to null once the user
   * has corrected them.
   */
  readonly refusedIn: Scenario | null;
}

interface RequestForm extends RequestFields {
  /** The error message that says why the request could not be sent, or null if there is none. */
  readonly error: string | null;
  change(fields: Partial<RequestFields>): void;
  /** Sends the typed request from each of these clients. Each client writes a different value. */
  send(op: OperationKind, clients: readonly Address[]): void;
}

const useFields = createKeptState<KeptFields>({ key: 'a', value: null, refusedIn: null });

const findError = ({ key, value }: RequestFields): string | null =>
  findRequestError(key, value ?? '');

/**
 * Returns the state of the typed key/value request, with functions to edit and send it. The request
 * form and the clients' menu share this state.
 */
export function useRequestForm(): RequestForm {
  const session = usePageSession();
  const [fields, setFields] = useFields(session.store);
  const isRefused = useSession(({ scenario }) => scenario === fields.refusedIn);

  function change(typed: Partial<RequestFields>): void {
    const isMended = findError({ ...fields, ...typed }) === null;
    setFields({ ...typed, ...(isMended && { refusedIn: null }) });
  }

  function send(op: OperationKind, clients: readonly Address[]): void {
    // The value's field may be a few frames behind the run.
    const state = session.store.getState();
    const { requestOptions, snapshot } = state;
    const values = listRequestValues(state, fields.value);
    const calls = clients.map((clerk, index) => ({
      ...getRoute(requestOptions, snapshot, clerk),
      clerk,
      op,
      key: fields.key,
      value: values[index % values.length] as string,
      autoplay: requestOptions.autoplay,
    }));
    if (submitClerkCall(session, ...calls) !== null) setFields({ refusedIn: state.scenario });
  }

  return { ...fields, error: isRefused ? findError(fields) : null, change, send };
}
