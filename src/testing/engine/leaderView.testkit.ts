import type { Snapshot } from '#engine/scenario/run';
import { getServerContext } from '#engine/snapshot/serverView';
import { getSlotView as getMultiSlotView } from '#protocols/multi/presenter/leader';
import type { SlotView } from '#protocols/shared/leaderViewModels';
import type { Address } from '#simulator/address';

/** Returns what a Multi-Paxos server holds for one slot. */
export function getSlotView(snapshot: Snapshot, server: Address, slot: number): SlotView {
  return getMultiSlotView(getServerContext(snapshot, server), slot);
}
