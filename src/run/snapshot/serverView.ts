import { getSlotFacts } from '../../check/recordFacts';
import { type ClusterTypes, getPresenter } from '../../cluster/presenters';
import { getFirstRetainedSlot, getServerDataAt, getSlotState } from '../../cluster/serverQueries';
import { isSameBallot } from '../../paxos/ballot';
import { applyBugs } from '../../paxos/bug';
import type { ServerContext } from '../../paxos/presenter';
import type { ServerView } from '../../paxos/viewModels';
import type { Snapshot } from '../../scenario/run';
import type { Address } from '../../sim/address';
import { findServer } from '../../sim/world';
import { getServerRoles } from './serverRoles';

/** The server data available to a presenter. */
export function getServerContext(
  { world, facts }: Snapshot,
  address: Address,
): ServerContext<ClusterTypes> {
  const { status = 'up', deaf = false, state = null } = findServer(world, address) ?? {};
  return {
    address,
    status,
    deaf,
    state,
    data: getServerDataAt(world, address),
    withEnabledBugs: (rules, bugs) =>
      applyBugs(
        rules,
        bugs.filter(({ id }) => world.broken?.includes(id)),
      ),
    getDeadline: (timer) =>
      world.timers.find(({ node, name }) => node === address && name === timer)?.at ?? null,
    getVoters: (slot, { ballot, value }) =>
      getSlotFacts(facts, slot).ballots.find(
        (cast) => isSameBallot(cast.ballot, ballot) && cast.value === value,
      )?.acceptors ?? [],
  };
}

export function getServerView(snapshot: Snapshot, address: Address, slot: number): ServerView {
  const server = getServerContext(snapshot, address);
  const { status, deaf, data } = server;
  const { vote = null, decided = null } = getSlotState(data, slot) ?? {};
  return {
    ...getPresenter(snapshot.protocol).describeServer(server, slot),
    address,
    status,
    deaf,
    slot,
    accepted: vote,
    decided,
    roles: getServerRoles(snapshot, address),
    gone: data === null ? 'lost' : slot < getFirstRetainedSlot(data) ? 'forgotten' : null,
  };
}
