import { lastKey } from '#lib/intMap';
import { isSameBallot } from '../../shared/ballot.ts';
import type {
  LeaderStatus,
  Leadership,
  LeaderView,
  ProposalView,
  SlotView,
} from '../../shared/leaderViewModels.ts';
import type { ServerContext } from '../../shared/presenter.ts';
import { majoritySize } from '../../shared/quorum.ts';
import { pmmcProtocol } from '../adapter/index.ts';
import type { PmmcRecords, PmmcServer } from '../server.ts';
import type { PmmcTypes } from './types.ts';

// Presents a PMMC server as a Multi-Paxos one: a scout maps to the counted promises, a commander to
// the acceptances of one slot.

const LEADER_STATES: Readonly<Record<string, LeaderStatus>> = {
  active: 'leading',
  scouting: 'electing',
  'backing off': 'backing off',
  waiting: 'following',
};

type Server = ServerContext<PmmcTypes>;

const getLastClearedSlot = (data: PmmcRecords | null): number =>
  data ? pmmcProtocol.getFirstRetainedSlot(data) - 1 : 0;

export function getLeaderView(server: Server): LeaderView {
  const { address, status, state, data } = server;
  const { slotOut = 1, decisions } = data?.replica?.context ?? {};
  return {
    server: address,
    status,
    lost: data === null,
    adopted: data?.acceptor?.context.ballot ?? null,
    executed: slotOut - 1,
    cleared: getLastClearedSlot(data),
    lastNonEmpty: data ? pmmcProtocol.getLastKnownSlot(data) : 0,
    hole: decisions && lastKey(decisions) >= slotOut ? slotOut : null,
    leadership: state && leadershipOf(state, server),
  };
}

export function getSlotView(server: Server, slot: number): SlotView {
  const { state, data } = server;
  const { vote = null, decided = null } = (data && pmmcProtocol.getSlotState(data, slot)) ?? {};
  const known = decided !== null ? 'chosen' : vote ? 'accepted' : 'empty';
  return {
    slot,
    status: slot <= getLastClearedSlot(data) ? 'cleared' : known,
    vote,
    decided,
    proposal: state && proposalOf(state, slot, server),
  };
}

/**
 * Returns a PMMC leader's state in the form that the views use for Multi-Paxos, or null if the
 * server has no leader role.
 */
function leadershipOf(
  { self, leader, scouts }: PmmcServer,
  { getDeadline }: Server,
): Leadership | null {
  if (!leader) return null;
  const { ballot, preemptedBy, heard, misses } = leader.context;
  const leaderStatus = LEADER_STATES[leader.value] ?? 'following';
  const scout = scouts.findLast(({ context }) => isSameBallot(context.ballot, ballot))?.context;
  const { acceptors = [] } = scout?.configuration ?? {};
  return {
    leaderStatus,
    active: leaderStatus === 'leading',
    believedLeader:
      leaderStatus === 'leading'
        ? self
        : leaderStatus === 'following'
          ? (preemptedBy?.server ?? null)
          : null,
    own: leaderStatus === 'leading' || leaderStatus === 'electing' ? ballot : null,
    seen: preemptedBy ?? ballot,
    heard,
    misses,
    majority: majoritySize(acceptors.length),
    promises: acceptors.filter((acceptor) => !scout?.waitfor.includes(acceptor)),
    nextSlot: null,
    executedBy: null,
    heartbeatAt: null,
    checkAt: getDeadline('heartbeatCheck'),
    backoffAt: getDeadline('backoff'),
  };
}

function proposalOf(
  { commanders }: PmmcServer,
  slot: number,
  { getVoters }: Server,
): ProposalView | null {
  const commander = commanders.findLast(({ context }) => context.slot === slot)?.context;
  if (!commander) return null;
  const { value, ballot, waitfor, configuration } = commander;
  const votes = configuration.acceptors.filter((acceptor) => !waitfor.includes(acceptor));
  const voters = getVoters(slot, { ballot, value });
  return {
    value,
    reported: null,
    votes,
    invalidVotes: votes.filter((voter) => !voters.includes(voter)),
    majority: majoritySize(configuration.acceptors.length),
  };
}
