import type { SlotView } from '../../paxos/leaderViewModels';
import { getLeaderPresenter } from '../../run/snapshot/leaderView';
import { getServerContext } from '../../run/snapshot/serverView';
import type { Snapshot } from '../../scenario/run';
import type { Address } from '../../sim/address';

export function getSlotView(snapshot: Snapshot, server: Address, slot: number): SlotView {
  return getLeaderPresenter(snapshot).getSlotView(getServerContext(snapshot, server), slot);
}
