import { getRoute } from '#engine/session/state/requestOptions';
import type { OperationKind } from '#protocols/shared/kv/index';
import type { Address } from '#simulator/address';
import { createKeptState } from '../../hooks/createKeptState';
import { usePageSession } from '../../hooks/useSession';
import { listRequestValues, submitClerkCall } from './clerkCalls';

interface RequestFields {
  readonly key: string;
  /** Null until the user has typed one. */
  readonly value: string | null;
  /** Why the latest request could not be sent. */
  readonly error: string | null;
}

interface RequestForm extends RequestFields {
  change(fields: Partial<RequestFields>): void;
  /** Sends the request from each of these clients, which all write values of their own. */
  send(op: OperationKind, clients: readonly Address[]): void;
}

const useFields = createKeptState<RequestFields>({ key: 'a', value: null, error: null });

/** The request that has been typed, which the form and the clients' menu share. */
export function useRequestForm(): RequestForm {
  const session = usePageSession();
  const [fields, change] = useFields(session.store);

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
    change({ error: submitClerkCall(session, ...calls) });
  }

  return { ...fields, change, send };
}
