import { getPresenter } from '#protocols/registry/presenters';
import type { LeaderView } from '#protocols/shared/leaderViewModels';
import type { Address } from '#simulator/address';
import type { Snapshot } from '../scenario/run.ts';
import { getServerContext } from './serverView.ts';

/**
 * Returns the part of the protocol's presenter that builds the views of a leader.
 * @throws TypeError if the protocol has no leader
 */
function getLeaderPresenter({ protocol }: Snapshot) {
  const { leader } = getPresenter(protocol);
  if (!leader) throw new TypeError(`The protocol ${protocol} has no leader.`);
  return leader;
}

export function getLeaderView(snapshot: Snapshot, server: Address): LeaderView {
  return getLeaderPresenter(snapshot).getLeaderView(getServerContext(snapshot, server));
}

/** Every server that believes it leads. There may be none or several. */
export function getActiveLeaders(snapshot: Snapshot): readonly Address[] {
  const servers = snapshot.world.nodes.map(({ address }) => address);
  return servers.filter((server) => getLeaderView(snapshot, server).leadership?.active);
}
