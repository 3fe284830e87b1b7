import type { Snapshot } from '#engine/scenario/run';
import { getLeaderPresenter } from '#engine/snapshot/leaderView';
import { getServerContext } from '#engine/snapshot/serverView';
import type { SlotView } from '#protocols/shared/leaderViewModels';
import type { Address } from '#simulator/address';

export function getSlotView(snapshot: Snapshot, server: Address, slot: number): SlotView {
  return getLeaderPresenter(snapshot).getSlotView(getServerContext(snapshot, server), slot);
}
