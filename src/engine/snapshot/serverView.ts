import { type ClusterTypes, getPresenter } from '#protocols/registry/presenters';
import {
  getFirstRetainedSlot,
  getServerDataAt,
  getSlotState,
} from '#protocols/registry/serverQueries';
import { isSameBallot } from '#protocols/shared/ballot';
import { applyBugs } from '#protocols/shared/bug';
import type { ServerContext } from '#protocols/shared/presenter';
import type { ServerView } from '#protocols/shared/viewModels';
import type { Address } from '#simulator/address';
import { listImpairments } from '#simulator/impairments';
import { findServer } from '#simulator/world';
import { getSlotFacts } from '../safety/recordFacts.ts';
import type { Snapshot } from '../scenario/run.ts';
import { getServerRoles } from './serverRoles.ts';

/** Returns the data about one server that a protocol's presenter needs to build its view models. */
export function getServerContext(
  { world, facts }: Snapshot,
  address: Address,
): ServerContext<ClusterTypes> {
  const { status = 'up', state = null } = findServer(world, address) ?? {};
  return {
    address,
    status,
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
  const { status, data } = server;
  const { vote = null, decided = null } = getSlotState(data, slot) ?? {};
  return {
    ...getPresenter(snapshot.protocol).describeServer(server, slot),
    address,
    status,
    impairments: listImpairments(findServer(snapshot.world, address)),
    slot,
    accepted: vote,
    decided,
    roles: getServerRoles(snapshot, address),
    gone: data === null ? 'lost' : slot < getFirstRetainedSlot(data) ? 'forgotten' : null,
  };
}
