import type { ProtocolName } from '../../cluster/settings';
import { forEachEntry, getAt, type IntMap, keysFrom } from '../../lib/intMap';
import type { Ballot } from '../../paxos/ballot';
import type { Leadership } from '../../paxos/leaderViewModels';
import { majoritySize } from '../../paxos/quorum';
import type { Value } from '../../paxos/value';
import type { Vote } from '../../paxos/vote';
import type { AcceptorState } from '../../protocols/pmmc/acceptor';
import type { Snapshot } from '../../scenario/run';
import type { Address } from '../../sim/address';
import { getPmmcServer } from './foldedView';
import { getLeaderView, getMultiServer, getSlotView } from './leaderView';

/**
 * A server shown as separate roles. In PMMC each is its own machine. For Multi-Paxos, the counted
 * promises are shown as a scout and the votes of each slot as a commander.
 */
export interface UnfoldedRoles {
  /** Null for a role that this server does not have. */
  readonly replica: UnfoldedReplica | null;
  readonly leader: UnfoldedLeader | null;
  readonly acceptor: UnfoldedAcceptor | null;
}

export interface UnfoldedReplica {
  /** The last slot applied in order; 0 for none. */
  readonly applied: number;
  /** The slots in which it may propose; null if the leader assigns slots. */
  readonly open: readonly [first: number, last: number] | null;
  /** The number of commands waiting for a slot. */
  readonly waiting: number;
}

export interface UnfoldedLeader
  extends Pick<Leadership, 'leaderStatus' | 'own' | 'believedLeader'> {
  readonly scouts: readonly QuorumProgress[];
  readonly commanders: readonly CommanderProgress[];
}

/** A scout's or commander's progress towards a majority. */
export interface QuorumProgress {
  readonly ballot: Ballot;
  readonly acceptors: readonly Address[];
  readonly agreed: readonly Address[];
  readonly majority: number;
}

export interface CommanderProgress extends QuorumProgress {
  readonly slot: number;
  readonly value: Value;
}

export interface UnfoldedAcceptor {
  readonly promised: Ballot | null;
  /** For the focused slot. */
  readonly vote: Vote | null;
  /** The number of stored votes across all slots and ballots, which PMMC's improvements reduce. */
  readonly kept: number;
}

type RoleStates = Pick<UnfoldedRoles, 'replica'> &
  Pick<UnfoldedLeader, 'scouts' | 'commanders'> & { readonly kept: number | null };

/** Null while the server is down. */
export function getUnfoldedRoles(
  snapshot: Snapshot,
  server: Address,
  slot: number,
): UnfoldedRoles | null {
  const { adopted, leadership, status } = getLeaderView(snapshot, server);
  const parts = ROLE_STATE_READERS[snapshot.protocol](snapshot, server);
  if (!parts || status === 'crashed') return null;
  const { replica, kept, scouts, commanders } = parts;
  return {
    replica,
    leader: leadership && { ...leadership, scouts, commanders },
    acceptor:
      kept === null
        ? null
        : { promised: adopted, vote: getSlotView(snapshot, server, slot).vote, kept },
  };
}

function getMultiRoleStates(snapshot: Snapshot, server: Address): RoleStates | null {
  const state = getMultiServer(snapshot, server);
  if (!state) return null;
  const { leader, learner, servers } = state;
  const { ballot, proposals, reports } = leader.context;
  const { decided, cleared, executed } = learner.context;
  const request = {
    ballot: ballot as Ballot,
    acceptors: servers,
    majority: majoritySize(servers.length),
  };
  const open = keysFrom(proposals as IntMap<unknown>, cleared + 1).filter(
    (slot) => getAt(decided, slot) === undefined,
  );
  return {
    replica: { applied: executed, open: null, waiting: 0 },
    kept: state.acceptor.context.accepted.size,
    scouts:
      leader.value === 'electing' ? [{ ...request, agreed: reports.map(({ from }) => from) }] : [],
    commanders:
      leader.value !== 'leading'
        ? []
        : open.flatMap((slot) => {
            const proposal = getAt(proposals, slot);
            return proposal
              ? [{ ...request, slot, value: proposal.value, agreed: proposal.votes }]
              : [];
          }),
  };
}

function getPmmcRoleStates(snapshot: Snapshot, server: Address): RoleStates | null {
  const state = getPmmcServer(snapshot, server);
  if (!state) return null;
  const { replica, scouts, commanders, acceptor } = state;
  return {
    replica: replica && {
      applied: replica.context.slotOut - 1,
      open: [replica.context.slotOut, replica.context.slotOut + replica.context.window - 1],
      waiting: replica.context.requests.length,
    },
    kept: acceptor && countStoredVotes(acceptor),
    scouts: scouts.map(({ context }) => getQuorumProgress(context)),
    commanders: commanders.map(({ context }) => {
      return { ...getQuorumProgress(context), slot: context.slot, value: context.value };
    }),
  };
}

function countStoredVotes({ context: { accepted, earlier } }: AcceptorState): number {
  let kept = accepted.size;
  forEachEntry(earlier, (pvalues) => {
    kept += pvalues.length;
  });
  return kept;
}

function getQuorumProgress({
  ballot,
  configuration: { acceptors },
  waitfor,
}: {
  readonly ballot: Ballot;
  readonly configuration: { readonly acceptors: readonly Address[] };
  readonly waitfor: readonly Address[];
}): QuorumProgress {
  const agreed = acceptors.filter((acceptor) => !waitfor.includes(acceptor));
  return { ballot, acceptors, agreed, majority: majoritySize(acceptors.length) };
}

const ROLE_STATE_READERS: Readonly<Record<ProtocolName, typeof getMultiRoleStates>> = {
  // In basic Paxos each instance has its own roles, which the inspector shows.
  basic: () => null,
  multi: getMultiRoleStates,
  pmmc: getPmmcRoleStates,
};
