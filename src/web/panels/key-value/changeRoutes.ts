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

/**
 * Sets which servers the clients send their requests to. If a client is stuck waiting for other
 * servers, its current request is redirected immediately.
 */
export function changeRoutes(session: Session, options: RequestOptions): void {
  const state = session.store.getState();
  const { snapshot, requestOptions, eventIndex, length } = state;
  session.setRequestOptions(options);
  const request = findWaitingRequest(snapshot);
  // Do not redirect while viewing the past, because a new action there would fork the run and leave
  // the later actions behind.
  if (!request || !('client' in request) || eventIndex < length) return;
  const { client } = request;
  const route = getRoute(options, snapshot, client);
  if (isJsonEqual({ ...route }, { ...getRoute(requestOptions, snapshot, client) })) return;
  const servers = listServersToTry(state, client, route);
  const isElsewhere = !isJsonEqual(servers, getCalledServers(snapshot.world, client));
  if (isElsewhere && getHoldUp(state)?.redirect)
    applyRemedy(session.actions, createRedirectRemedy(client, servers));
}
