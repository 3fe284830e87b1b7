import { getPresenter } from '#protocols/registry/presenters';
import type { Address } from '#simulator/address';
import type { Snapshot } from '../../scenario/run';
import { getActiveLeaders } from '../../snapshot/leaderView';
import type { Session } from '../session';
import type { SessionState } from '../state/state';

export const canExpandRoles = ({ protocol }: Pick<Snapshot, 'protocol'>): boolean =>
  getPresenter(protocol).unfolding !== undefined;

/** The server shown as separate roles; null if there is none or it does not exist in this run. */
export function getExpandedServer({ snapshot, unfolded }: SessionState): Address | null {
  const isThere = unfolded !== null && unfolded <= snapshot.world.nodes.length;
  return isThere && canExpandRoles(snapshot) ? unfolded : null;
}

export function toggleExpandedServer({ store, unfold }: Session, server: Address): void {
  unfold(getExpandedServer(store.getState()) === server ? null : server);
}

/** The selected server, otherwise a leader, otherwise the first. */
export function getDefaultServer({ selection, snapshot }: SessionState): Address {
  if (selection && 'server' in selection) return selection.server;
  return getActiveLeaders(snapshot)[0] ?? 1;
}
