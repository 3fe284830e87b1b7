import { range } from 'd3-array';
import { getSlotFacts } from '#protocols/api/historyVariables';
import {
  getFirstRetainedSlot,
  getServerDataAt,
  isDecidedIn,
} from '#protocols/registry/serverQueries';
import type { Address } from '#simulator/address';
import type { Snapshot } from '../scenario/run.ts';
import { listServers } from './connectedServers.ts';
import { getHighestSlot } from './logCells.ts';

/** A proposal far beyond the log's end leaves more slots than are worth searching. */
const MAX_SEARCHED_SLOTS = 5000;

/** Whether the slot has been decided, but not by this server. What it has forgotten is not missing. */
export function isMissing({ world, facts }: Snapshot, server: Address, slot: number): boolean {
  const data = getServerDataAt(world, server);
  const isKnownHere =
    data !== null && (slot < getFirstRetainedSlot(data) || isDecidedIn(data, slot));
  return !isKnownHere && getSlotFacts(facts, slot).learned.length > 0;
}

export function listMissingSlots(snapshot: Snapshot, server: Address): readonly number[] {
  const first = getFirstKept(snapshot, server);
  const end = Math.min(getHighestSlot(snapshot) + 1, first + MAX_SEARCHED_SLOTS);
  return range(first, end).filter((slot) => isMissing(snapshot, server, slot));
}

/** The first slot of a server that has lost its disk, if it lacks that slot and all the others have forgotten it. */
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
