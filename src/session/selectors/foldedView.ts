import { getSlotFacts } from '../../check/recordFacts';
import { getLastKnownSlot, getSlotState } from '../../cluster/serverQueries';
import { getServerState, type PmmcServerState } from '../../cluster/world';
import { getAt, lastKey } from '../../lib/intMap';
import { isSameBallot } from '../../paxos/ballot';
import { majoritySize } from '../../paxos/quorum';
import type { PmmcRecords } from '../../protocols/pmmc';
import type { Snapshot } from '../../scenario/run';
import type { Address } from '../../sim/address';
import { findServer } from '../../sim/world';
import type { LeaderStatus, Leadership, LeaderView, ProposalView, SlotView } from './leaderView';
import { getServerData } from './logCells';

// Presents a PMMC server as a Multi-Paxos one: a scout maps to the counted promises, a commander to
// the votes of one slot.

const LEADER_STATES: Readonly<Record<string, LeaderStatus>> = {
  active: 'leading',
  scouting: 'electing',
  'backing off': 'backing off',
  waiting: 'following',
};

/** Null while the server is down. */
export const getPmmcServer = ({ world }: Snapshot, server: Address) =>
  getServerState(world, server) as PmmcServerState | null;

export function getPmmcLeaderView(snapshot: Snapshot, server: Address): LeaderView {
  const node = findServer(snapshot.world, server);
  const serverData = getServerData(snapshot, server) as PmmcRecords | null;
  const { slotOut = 1, decisions } = serverData?.replica?.context ?? {};
  const state = getPmmcServer(snapshot, server);
  return {
    server,
    status: node?.status ?? 'up',
    deaf: node?.deaf ?? false,
    lost: serverData === null,
    adopted: serverData?.acceptor?.context.ballot ?? null,
    executed: slotOut - 1,
    cleared: serverData?.replica ? 0 : (serverData?.acceptor?.context.cleared ?? 0),
    lastNonEmpty: serverData ? getLastKnownSlot(serverData) : 0,
    hole: decisions && lastKey(decisions) >= slotOut ? slotOut : null,
    leadership: state && leadershipOf(state, snapshot),
  };
}

export function getPmmcSlotView(snapshot: Snapshot, server: Address, slot: number): SlotView {
  const { cleared } = getPmmcLeaderView(snapshot, server);
  const { vote = null, decided = null } = getSlotState(getServerData(snapshot, server), slot) ?? {};
  const known = decided !== null ? 'chosen' : vote ? 'accepted' : 'empty';
  const state = getPmmcServer(snapshot, server);
  return {
    slot,
    status: slot <= cleared ? 'cleared' : known,
    vote,
    decided,
    proposal: state && proposalOf(state, slot, snapshot),
  };
}

/** Null if the server has no leader role. */
function leadershipOf(
  { self, leader, scouts }: PmmcServerState,
  { world }: Snapshot,
): Leadership | null {
  if (!leader) return null;
  const { ballot, preemptedBy, heard, misses } = leader.context;
  const part = LEADER_STATES[leader.value] ?? 'following';
  const scout = scouts.findLast(({ context }) => isSameBallot(context.ballot, ballot))?.context;
  const { acceptors = [] } = scout?.configuration ?? {};
  const timer = (name: string) =>
    world.timers.find((timer) => timer.node === self && timer.name === name)?.at ?? null;
  return {
    leaderStatus: part,
    active: part === 'leading',
    believedLeader:
      part === 'leading' ? self : part === 'following' ? (preemptedBy?.server ?? null) : null,
    own: part === 'leading' || part === 'electing' ? ballot : null,
    seen: preemptedBy ?? ballot,
    heard,
    misses,
    majority: majoritySize(acceptors.length),
    promises: acceptors.filter((acceptor) => !scout?.waitfor.includes(acceptor)),
    nextSlot: null,
    executedBy: null,
    heartbeatAt: null,
    checkAt: timer('heartbeatCheck'),
    backoffAt: timer('backoff'),
  };
}

function proposalOf(
  { commanders, leader }: PmmcServerState,
  slot: number,
  { facts }: Snapshot,
): ProposalView | null {
  const commander = commanders.findLast(({ context }) => context.slot === slot)?.context;
  if (!commander) return null;
  const { value, ballot, waitfor, attempts, configuration } = commander;
  const votes = configuration.acceptors.filter((acceptor) => !waitfor.includes(acceptor));
  const real = getSlotFacts(facts, slot).ballots.find(
    (cast) => isSameBallot(cast.ballot, ballot) && cast.value === value,
  );
  const wanted = leader && getAt(leader.context.proposals, slot);
  return {
    value,
    reported: wanted?.asked ?? null,
    votes,
    invalidVotes: votes.filter((voter) => !real?.acceptors.includes(voter)),
    majority: majoritySize(configuration.acceptors.length),
    sendCount: attempts,
  };
}
