import type { CopiedAction } from '#engine/history/undoHistory';
import { MAX_CLERKS } from '#engine/scenario/format/limits';
import { type ClientsSession, replayWithClients } from '../../services/saving/changeClients.ts';

/**
 * Adds a client to the current run. The run is replayed as if that client had existed, idle, from
 * the start.
 */
export async function addClient(session: ClientsSession): Promise<void> {
  const { scenario, eventIndex, visitOrigin, work } = session.store.getState();
  const { clerks } = scenario.cluster;
  if (work) return;
  if (clerks >= MAX_CLERKS)
    return session.notices.showToast(`A cluster has at most ${MAX_CLERKS} clients.`);
  const { tree, actions } = session.branches.copy();
  const visitFrom = visitOrigin?.eventIndex ?? null;
  const description = 'Added a client.';
  const step: CopiedAction = { kind: 'copied', tree, eventIndex, visitFrom, description, clerks };
  await replayWithClients(session, clerks + 1, { tree, actions: [...actions, step] }, eventIndex);
}
