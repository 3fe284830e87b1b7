import type { Json } from '../lib/json';
import type { SimNode } from '../sim/world';
import type { ServerData, ServerState } from './world';

/** A running server's state, or a crashed server's disk contents; null if it has neither. */
export function getServerData({ state, disk }: SimNode<ServerState>): ServerData | null {
  return state ?? readDiskData(disk);
}

/** With a key/value service, the Paxos data is stored under `peer`. */
export function readDiskData(disk: Json): ServerData | null {
  const saved = disk as unknown as ServerData | { readonly peer: ServerData } | null;
  return saved && 'peer' in saved ? saved.peer : saved;
}
