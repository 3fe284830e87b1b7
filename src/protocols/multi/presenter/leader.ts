import { getAt, lastKey } from '#lib/intMap';
import type { Address } from '#simulator/address';
import type { Ballot } from '../../shared/ballot.ts';
import type {
  LeaderStatus,
  Leadership,
  LeaderView,
  ProposalView,
  SlotReport,
  SlotView,
} from '../../shared/leaderViewModels.ts';
import type { ServerContext } from '../../shared/presenter.ts';
import { majoritySize } from '../../shared/quorum.ts';
import type { MultiServer } from '../server.ts';
import { getMultiSlotStatus, lastNonEmpty, type MultiRecords } from '../slots.ts';
import type { MultiTypes } from './types.ts';

type Server = ServerContext<MultiTypes>;

export function getLeaderView(server: Server): LeaderView {
  const { address, status, state, data } = server;
  return {
    server: address,
    status,
    lost: data === null,
    adopted: data?.acceptor.context.ballot ?? null,
    executed: data?.learner.context.executed ?? 0,
    cleared: data?.learner.context.cleared ?? 0,
    lastNonEmpty: data ? lastNonEmpty(data) : 0,
    hole: data && holeIn(data),
    leadership: state && leadershipOf(state, server),
  };
}

export function getSlotView(server: Server, slot: number): SlotView {
  const { state, data } = server;
  return {
    slot,
    status: data ? getMultiSlotStatus(data, slot) : 'empty',
    vote: (data && getAt(data.acceptor.context.accepted, slot)) ?? null,
    decided: (data && getAt(data.learner.context.decided, slot)) ?? null,
    proposal: state && proposalOf(state, slot, server),
  };
}

export function getSlotReports({ state }: Server, slot: number): readonly SlotReport[] {
  return (state?.leader.context.reports ?? []).map(({ from, accepted, decided, cleared }) => ({
    from,
    vote: getAt(accepted, slot) ?? null,
    decided: getAt(decided, slot) ?? null,
    cleared: slot <= cleared,
  }));
}

function holeIn({ learner }: MultiRecords): number | null {
  const { decided, executed } = learner.context;
  return lastKey(decided) > executed ? executed + 1 : null;
}

function leadershipOf({ self, servers, leader }: MultiServer, { getDeadline }: Server): Leadership {
  const { ballot, seen, heard, misses, reports, nextSlot, executedBy } = leader.context;
  const leaderStatus = leader.value as LeaderStatus;
  const leads = leaderStatus === 'leading';
  return {
    leaderStatus,
    active: leads,
    believedLeader: getBelievedLeader(leaderStatus, self, seen),
    own: leads || leaderStatus === 'electing' ? ballot : null,
    seen,
    heard,
    misses,
    majority: majoritySize(servers.length),
    promises: reports.map(({ from }) => from),
    nextSlot: leads ? nextSlot : null,
    executedBy: leads ? executedBy : null,
    heartbeatAt: getDeadline('heartbeat'),
    checkAt: getDeadline('heartbeatCheck'),
    backoffAt: getDeadline('backoff'),
  };
}

/**
 * Returns the server that this server believes to be the leader, or null. A former leader that has
 * restarted has seen no ballot above its own, and so knows of no leader.
 */
function getBelievedLeader(
  leaderStatus: LeaderStatus,
  self: Address,
  seen: Ballot | null,
): Address | null {
  if (leaderStatus === 'leading') return self;
  const other = seen !== null && seen.server !== self;
  return leaderStatus === 'following' && other ? seen.server : null;
}

function proposalOf(
  { leader, servers }: MultiServer,
  slot: number,
  { getVoters }: Server,
): ProposalView | null {
  const { proposals, ballot } = leader.context;
  const proposal = getAt(proposals, slot);
  if (!proposal) return null;
  const { value, reported, votes } = proposal;
  const voters = getVoters(slot, { ballot, value });
  const invalidVotes = votes.filter((voter) => !voters.includes(voter));
  const majority = majoritySize(servers.length);
  return { value, reported, votes, invalidVotes, majority };
}
