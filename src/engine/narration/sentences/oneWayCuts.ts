/*
 * Writes the caption text for a server that can send messages but not receive them, because its
 * links are cut in only one direction.
 */

import { type Address, formatAddress } from '#simulator/address';
import { findBlockage } from '#simulator/network';
import type { Snapshot } from '../../scenario/run.ts';
import { isCutOff } from '../../snapshot/cutOff.ts';
import { getCutOffServers, isUp } from '../../snapshot/obstacles.ts';
import { getLeaders } from '../../snapshot/requestOutlook.ts';
import { getTimeouts } from '../../snapshot/timeouts.ts';

const canSend = ({ world }: Snapshot, from: Address, to: Address): boolean =>
  from === to ||
  (world.weather.loss < 1 && isUp(world, to) && !findBlockage(world, from, to, false));

/** Whether the server's messages reach a majority, although too few answers get back to it. */
export const canOnlySend = (snapshot: Snapshot, server: Address): boolean =>
  getCutOffServers(snapshot, [server]).length > 0 &&
  !isCutOff(snapshot, (to) => canSend(snapshot, server, to));

/**
 * Returns "cannot reach a majority" for a server without a majority. If the server can send but not
 * receive, it returns "cannot hear from a majority", because a majority does get its messages and
 * may even accept its value.
 */
export const describeMissingMajority = (snapshot: Snapshot, server: Address): string =>
  `cannot ${canOnlySend(snapshot, server) ? 'hear from' : 'reach'} a majority`;

/**
 * Returns text that explains why a leader that can send but not receive stays the leader. Returns
 * null unless its heartbeats reach every running server.
 */
export function describeSendOnlyLeader(snapshot: Snapshot, leader: Address): string | null {
  const { protocol, world } = snapshot;
  const sendsHeartbeats =
    getLeaders(world).includes(leader) &&
    getTimeouts(protocol, world.timerMs).heartbeat !== undefined;
  const isHeard = world.nodes.every(
    ({ address, status }) => status !== 'up' || canSend(snapshot, leader, address),
  );
  // On a lossy network, a follower will miss enough heartbeats to start an election.
  const isReliable = world.weather.loss === 0;
  return sendsHeartbeats && isHeard && isReliable && canOnlySend(snapshot, leader)
    ? `${formatAddress(leader)} cannot hear from a majority, but its heartbeats still arrive, so nobody starts an election`
    : null;
}
