import { keysFrom } from '#lib/intMap';
import { getSlotFacts } from '#protocols/api/historyVariables';
import {
  getFirstRetainedSlot,
  getServerDataAt,
  isDecidedIn,
} from '#protocols/registry/serverQueries';
import type { Address } from '#simulator/address';
import type { Snapshot } from '../scenario/run.ts';
import { listServers } from './connectedServers.ts';

/**
 * Whether some server has decided the slot, but this server has not. A slot that this server has
 * already forgotten does not count as missing.
 */
export function isMissing({ world, facts }: Snapshot, server: Address, slot: number): boolean {
  const data = getServerDataAt(world, server);
  const isKnownHere =
    data !== null && (slot < getFirstRetainedSlot(data) || isDecidedIn(data, slot));
  return !isKnownHere && getSlotFacts(facts, slot).learned.length > 0;
}

export function listMissingSlots(snapshot: Snapshot, server: Address): readonly number[] {
  const used = keysFrom(snapshot.facts.instances, getFirstKept(snapshot, server));
  return used.filter((slot) => isMissing(snapshot, server, slot));
}

/**
 * Returns a slot whose decision a server can no longer learn, as happens after it loses its disk.
 * That is the first slot in the server's log, if the server lacks its decision and all other
 * servers have garbage-collected it. Otherwise returns null.
 */
export function findLostSlot(snapshot: Snapshot, server: Address): number | null {
  const slot = getFirstKept(snapshot, server);
  const others = listServers(snapshot).filter((one) => one !== server);
  const isForgotten =
    others.length > 0 && others.every((one) => getFirstKept(snapshot, one) > slot);
  return isForgotten && isMissing(snapshot, server, slot) ? slot : null;
}

function getFirstKept({ world }: Snapshot, server: Address): number {
  const data = getServerDataAt(world, server);
  return data ? getFirstRetainedSlot(data) : 0;
}
