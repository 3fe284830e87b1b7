import type { GhostUpdate, NodeTransition } from '../actorSystem.ts';
import { getClientValue, type RegisterMessage } from './registerClients.testkit.ts';

/**
 * The clients' operations so far. The model checker keeps them as a history variable, to check
 * linearizability.
 */
export interface RegisterHistory {
  readonly clients: readonly ClientHistory[];
}

interface ClientHistory {
  readonly done: readonly Operation[];
  readonly open: Operation | null;
}

interface Operation {
  readonly kind: 'write' | 'read';
  /** The value written or read; null for a pending read. */
  readonly value: string | null;
  /** How many operations each client had completed when this operation was invoked. */
  readonly after: readonly number[];
}

export const INITIAL_VALUE = '';

/**
 * Creates the history at the start of a search, in which every client has invoked its write and no
 * write has returned.
 */
export function createInitialHistory(count: number): RegisterHistory {
  const after = new Array<number>(count).fill(0);
  return {
    clients: Array.from({ length: count }, (_, i) => ({
      done: [],
      open: { kind: 'write', value: getClientValue(i), after },
    })),
  };
}

/**
 * Returns a system's `watch` function, which records the replies that clients accept and the calls
 * that they make next. It reports a violation if the history is no longer linearizable.
 */
export function watchClients(servers: number) {
  return <N>(
    history: RegisterHistory,
    it: NodeTransition<N, { type: string }>,
  ): GhostUpdate<RegisterHistory> => {
    const { cause, place } = it;
    if (place < servers || cause.type !== 'deliver') return { ghost: history, broken: null };
    const answered = answer(history, place - servers, cause.message as RegisterMessage);
    const ghost = it.sent.length > 0 ? invokeRead(answered, place - servers) : answered;
    return { ghost, broken: isLinearizable(ghost) ? null : 'linearizable' };
  };
}

function answer(
  history: RegisterHistory,
  client: number,
  message: RegisterMessage,
): RegisterHistory {
  const { done, open } = history.clients[client] as ClientHistory;
  const value = message.type === 'getOk' ? message.value : (open as Operation).value;
  return withClient(history, client, {
    done: [...done, { ...(open as Operation), value }],
    open: null,
  });
}

function invokeRead(history: RegisterHistory, client: number): RegisterHistory {
  const after = history.clients.map(({ done }) => done.length);
  const its = history.clients[client] as ClientHistory;
  return withClient(history, client, { ...its, open: { kind: 'read', value: null, after } });
}

function withClient(history: RegisterHistory, client: number, its: ClientHistory): RegisterHistory {
  return { clients: history.clients.with(client, its) };
}

/**
 * Whether the history is linearizable. It applies the definition directly, by trying every order of
 * all completed operations and any of the pending ones.
 */
export function isLinearizable({ clients }: RegisterHistory): boolean {
  return canPlace(
    clients,
    clients.map(() => 0),
    INITIAL_VALUE,
  );
}

function canPlace(
  clients: readonly ClientHistory[],
  placed: readonly number[],
  held: string,
): boolean {
  if (clients.every(({ done }, i) => (placed[i] as number) >= done.length)) return true;
  return clients.some(({ done, open }, i) => {
    const next = done[placed[i] as number] ?? (placed[i] === done.length ? open : null);
    if (!next || next.after.some((count, j) => (placed[j] as number) < count)) return false;
    if (next.kind === 'read' && next.value !== null && next.value !== held) return false;
    const after = next.kind === 'write' ? (next.value as string) : held;
    return canPlace(clients, placed.with(i, (placed[i] as number) + 1), after);
  });
}
