import type { Json } from '#lib/json';
import type { Address } from '#simulator/address';
import type { SimNode } from '#simulator/world';
import { findServer } from '#simulator/world';
import type { ClusterWorld, ServerData, ServerState } from './world.ts';

/** A running server's state, or a crashed server's disk contents; null if it has neither. */
export function getServerData({ state, disk }: SimNode<ServerState>): ServerData | null {
  return state ?? readDiskData(disk);
}

/**
 * Returns the Paxos data on a server's disk. If the server has a key/value service, that data is
 * stored under `peer`.
 */
export function readDiskData(disk: Json): ServerData | null {
  const saved = disk as unknown as ServerData | { readonly peer: ServerData } | null;
  return saved && 'peer' in saved ? saved.peer : saved;
}

/** A server's data from memory or disk; null if it has none. */
export function getServerDataAt(world: ClusterWorld, server: Address): ServerData | null {
  const node = findServer(world, server);
  return node ? getServerData(node) : null;
}
