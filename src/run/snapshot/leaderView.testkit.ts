import type { SlotView } from '../../paxos/leaderViewModels';
import type { Snapshot } from '../../scenario/run';
import type { Address } from '../../sim/address';
import { getLeaderPresenter } from './leaderView';
import { getServerContext } from './serverView';

export function getSlotView(snapshot: Snapshot, server: Address, slot: number): SlotView {
  return getLeaderPresenter(snapshot).getSlotView(getServerContext(snapshot, server), slot);
}
