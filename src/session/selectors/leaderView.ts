import { getSlotFacts } from '../../check/recordFacts';
import { getServerState, type MultiServerData, type MultiServerState } from '../../cluster/world';
import { getAt, lastKey } from '../../lib/intMap';
import { type Ballot, isSameBallot } from '../../paxos/ballot';
import { majoritySize } from '../../paxos/quorum';
import type { DslabsSlotStatus } from '../../paxos/slotStatus';
import type { Value } from '../../paxos/value';
import type { Vote } from '../../paxos/vote';
import { getMultiSlotStatus, lastNonEmpty } from '../../protocols/multi/slots';
import { PROTOCOL_TRAITS } from '../../protocols/registry';
import type { Snapshot } from '../../scenario/run';
import type { Address } from '../../sim/address';
import type { Micros } from '../../sim/time';
import { findServer } from '../../sim/world';
import { getPmmcLeaderView, getPmmcSlotView } from './foldedView';
import { getServerData } from './logCells';

/** A Multi-Paxos server's own view of its role. */
export type LeaderStatus = 'following' | 'electing' | 'leading' | 'backing off';

/** A Multi-Paxos server as plain data, for its card and the inspector. */
export interface LeaderView {
  readonly server: Address;
  readonly status: 'up' | 'crashed' | 'paused';
  readonly deaf: boolean;
  /** The server is down and its disk is lost. */
  readonly lost: boolean;
  /** The ballot that its acceptor has adopted. */
  readonly adopted: Ballot | null;
  /** The highest slots executed and garbage-collected; 0 for none. */
  readonly executed: number;
  readonly cleared: number;
  /** 0 if all slots are empty. */
  readonly lastNonEmpty: number;
  /** The first undecided slot below a decided one; null if there is none. */
  readonly hole: number | null;
  /** Null while the server is down, because leader state is not stored on disk. */
  readonly leadership: Leadership | null;
}

/** The state of a server's leader role, whether or not it currently leads. */
export interface Leadership {
  readonly leaderStatus: LeaderStatus;
  /** PMMC's `active` flag: a majority has promised its ballot, so it may propose. */
  readonly active: boolean;
  /** The server it considers leader, possibly itself; null if it knows of none. */
  readonly believedLeader: Address | null;
  /** Its own ballot while it leads or runs for leader; otherwise null. */
  readonly own: Ballot | null;
  /** The highest ballot it has seen. */
  readonly seen: Ballot | null;
  /**
   * Whether it has heard from the leader since the last heartbeat check. `misses` counts
   * consecutive failed checks.
   */
  readonly heard: boolean;
  readonly misses: number;
  readonly majority: number;
  /** The servers that promised its ballot, in order of reply. */
  readonly promises: readonly Address[];
  /** The first slot without a proposal; null unless it leads. */
  readonly nextSlot: number | null;
  /** The highest executed slot reported by each server, in server order; null unless it leads. */
  readonly executedBy: readonly number[] | null;
  /** Timer deadlines; null if not set. */
  readonly heartbeatAt: Micros | null;
  readonly checkAt: Micros | null;
  readonly backoffAt: Micros | null;
}

/**
 * The highest executed slot of each server as known to a leader, including its own. Null for a
 * non-leader.
 */
export function getKnownExecutedSlots({
  server,
  executed,
  leadership,
}: LeaderView): readonly number[] | null {
  return leadership?.executedBy?.with(server - 1, executed) ?? null;
}

/** Every server that believes it leads. There may be none or several. */
export function getActiveLeaders(snapshot: Snapshot): readonly Address[] {
  const servers = snapshot.world.nodes.map(({ address }) => address);
  return servers.filter((server) => getLeaderView(snapshot, server).leadership?.active);
}

/** One slot as one server sees it. */
export interface SlotView {
  readonly slot: number;
  /** Uses DSLabs' terms: `chosen` means that this server has decided the slot. */
  readonly status: DslabsSlotStatus;
  readonly vote: Vote | null;
  readonly decided: Value | null;
  /** Its proposal as leader; null if there is none. */
  readonly proposal: ProposalView | null;
}

export interface ProposalView {
  readonly value: Value;
  /**
   * The ballot with which phase 1 reported the value; null for a new command or a no-op that fills
   * a gap.
   */
  readonly reported: Ballot | null;
  /** The servers that voted for it in the current ballot, in order of reply. */
  readonly votes: readonly Address[];
  /** Counted voters that never accepted it, which only a bug can cause. */
  readonly invalidVotes: readonly Address[];
  readonly majority: number;
  /** How many times its P2A has been sent. */
  readonly sendCount: number;
}

/** An acceptor's report on one slot in its promise. */
export interface SlotReport {
  readonly from: Address;
  readonly vote: Vote | null;
  /** The value that it had decided. */
  readonly decided: Value | null;
  /** It had garbage-collected the slot. */
  readonly cleared: boolean;
}

/** True for PMMC, whose separate roles are folded into one view. */
const hasSeparateRoles = ({ protocol }: Snapshot) =>
  PROTOCOL_TRAITS[protocol].calls.includes('reconfigure');

/** @throws TypeError for a basic Paxos server */
export function getLeaderView(snapshot: Snapshot, server: Address): LeaderView {
  if (hasSeparateRoles(snapshot)) return getPmmcLeaderView(snapshot, server);
  const node = findServer(snapshot.world, server);
  const serverData = getMultiServerData(snapshot, server);
  const state = getMultiServer(snapshot, server);
  return {
    server,
    status: node?.status ?? 'up',
    deaf: node?.deaf ?? false,
    lost: serverData === null,
    adopted: serverData?.acceptor.context.ballot ?? null,
    executed: serverData?.learner.context.executed ?? 0,
    cleared: serverData?.learner.context.cleared ?? 0,
    lastNonEmpty: serverData ? lastNonEmpty(serverData) : 0,
    hole: serverData && holeIn(serverData),
    leadership: state && leadershipOf(state, snapshot),
  };
}

/** @throws TypeError for a basic Paxos server */
export function getSlotView(snapshot: Snapshot, server: Address, slot: number): SlotView {
  if (hasSeparateRoles(snapshot)) return getPmmcSlotView(snapshot, server, slot);
  const serverData = getMultiServerData(snapshot, server);
  const state = getMultiServer(snapshot, server);
  return {
    slot,
    status: serverData ? getMultiSlotStatus(serverData, slot) : 'empty',
    vote: (serverData && getAt(serverData.acceptor.context.accepted, slot)) ?? null,
    decided: (serverData && getAt(serverData.learner.context.decided, slot)) ?? null,
    proposal: state && proposalOf(state, slot, snapshot),
  };
}

/** The phase 1 reports that a leader or candidate received for a slot, in order of reply. */
export function getSlotReports(
  snapshot: Snapshot,
  server: Address,
  slot: number,
): readonly SlotReport[] {
  const reports = getMultiServer(snapshot, server)?.leader.context.reports ?? [];
  return reports.map(({ from, accepted, decided, cleared }) => ({
    from,
    vote: getAt(accepted, slot) ?? null,
    decided: getAt(decided, slot) ?? null,
    cleared: slot <= cleared,
  }));
}

/** @throws TypeError for a server of another protocol. */
export function getMultiServerData(snapshot: Snapshot, server: Address): MultiServerData | null {
  const serverData = getServerData(snapshot, server);
  if (serverData && !('learner' in serverData)) throw new TypeError('no server of Multi-Paxos');
  return serverData;
}

/** Null if the server is down or runs another protocol. */
export function getMultiServer({ world }: Snapshot, server: Address): MultiServerState | null {
  const state = getServerState(world, server);
  return state && 'learner' in state ? state : null;
}

function holeIn({ learner }: MultiServerData): number | null {
  const { decided, executed } = learner.context;
  return lastKey(decided) > executed ? executed + 1 : null;
}

function leadershipOf(
  { self, servers, leader }: MultiServerState,
  { world }: Snapshot,
): Leadership {
  const { ballot, seen, heard, misses, reports, nextSlot, executedBy } = leader.context;
  const leaderStatus = leader.value as LeaderStatus;
  const leads = leaderStatus === 'leading';
  const timer = (name: string) =>
    world.timers.find((timer) => timer.node === self && timer.name === name)?.at ?? null;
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
    heartbeatAt: timer('heartbeat'),
    checkAt: timer('heartbeatCheck'),
    backoffAt: timer('backoff'),
  };
}

/** A former leader that restarted has seen no ballot above its own, and so knows of no leader. */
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
  { leader, servers }: MultiServerState,
  slot: number,
  { facts }: Snapshot,
): ProposalView | null {
  const { proposals, ballot } = leader.context;
  const proposal = getAt(proposals, slot);
  if (!proposal) return null;
  const { value, reported, votes, attempts } = proposal;
  const real = getSlotFacts(facts, slot).ballots.find(
    (cast) => isSameBallot(cast.ballot, ballot) && cast.value === value,
  );
  const invalidVotes = votes.filter((voter) => !real?.acceptors.includes(voter));
  const majority = majoritySize(servers.length);
  return { value, reported, votes, invalidVotes, majority, sendCount: attempts };
}
