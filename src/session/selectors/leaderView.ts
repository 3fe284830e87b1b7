import { getServerState, type MultiServerState } from '../../cluster/world';
import type {
  LeaderView,
  ServerSlotLists,
  SlotReport,
  SlotView,
} from '../../paxos/leaderViewModels';
import { getPresenter } from '../../protocols/presenters';
import type { Snapshot } from '../../scenario/run';
import type { Address } from '../../sim/address';
import { getServerContext } from './serverView';

/** @throws TypeError if the protocol has no leader */
function getLeaderPresenter({ protocol }: Snapshot) {
  const { leader } = getPresenter(protocol);
  if (!leader) throw new TypeError(`The protocol ${protocol} has no leader.`);
  return leader;
}

export function getLeaderView(snapshot: Snapshot, server: Address): LeaderView {
  return getLeaderPresenter(snapshot).getLeaderView(getServerContext(snapshot, server));
}

export function getSlotView(snapshot: Snapshot, server: Address, slot: number): SlotView {
  return getLeaderPresenter(snapshot).getSlotView(getServerContext(snapshot, server), slot);
}

/** The phase 1 reports that a leader or candidate received for a slot, in order of reply. */
export function getSlotReports(
  snapshot: Snapshot,
  server: Address,
  slot: number,
): readonly SlotReport[] {
  const { leader } = getPresenter(snapshot.protocol);
  return leader?.getSlotReports?.(getServerContext(snapshot, server), slot) ?? [];
}

/** @throws TypeError if the protocol keeps no such lists */
export function getServerSlotLists(
  snapshot: Snapshot,
  server: Address,
  focus: number,
): ServerSlotLists {
  const { getSlotLists } = getLeaderPresenter(snapshot);
  if (!getSlotLists) throw new TypeError(`The protocol ${snapshot.protocol} has no slot lists.`);
  return getSlotLists(getServerContext(snapshot, server), focus);
}

/** Every server that believes it leads. There may be none or several. */
export function getActiveLeaders(snapshot: Snapshot): readonly Address[] {
  const servers = snapshot.world.nodes.map(({ address }) => address);
  return servers.filter((server) => getLeaderView(snapshot, server).leadership?.active);
}

/** Null if the server is down or runs another protocol. */
export function getMultiServer({ world }: Snapshot, server: Address): MultiServerState | null {
  const state = getServerState(world, server);
  return state && 'learner' in state ? state : null;
}
