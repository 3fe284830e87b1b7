import { applyRemedy } from '#engine/session/playback/userActions';
import type { Session } from '#engine/session/session';
import {
  getRoute,
  listServersToTry,
  type RequestOptions,
} from '#engine/session/state/requestOptions';
import { getHoldUp } from '#engine/session/views/holdUp';
import { createRedirectRemedy } from '#engine/snapshot/holdUpRemedies';
import { getCalledServers } from '#engine/snapshot/obstacles';
import { findWaitingRequest } from '#engine/snapshot/requestOutlook';
import { isJsonEqual } from '#lib/json';

/** Sets where clients send their requests. A client that waits in vain for other servers goes there at once. */
export function changeRoutes(session: Session, options: RequestOptions): void {
  const state = session.store.getState();
  const { snapshot, requestOptions, eventIndex, length } = state;
  session.setRequestOptions(options);
  const request = findWaitingRequest(snapshot);
  // In the past, an action would leave the later ones behind.
  if (!request || !('client' in request) || eventIndex < length) return;
  const { client } = request;
  const route = getRoute(options, snapshot, client);
  if (isJsonEqual({ ...route }, { ...getRoute(requestOptions, snapshot, client) })) return;
  const servers = listServersToTry(state, client, route);
  const isElsewhere = !isJsonEqual(servers, getCalledServers(snapshot.world, client));
  if (isElsewhere && getHoldUp(state)?.redirect)
    applyRemedy(session.actions, createRedirectRemedy(client, servers));
}
