import type { PmmcServerState } from '../../cluster/world';
import { getAt, type IntMap } from '../../lib/intMap';
import type { Ballot } from '../../paxos/ballot';
import { getSlotEntries, type SlotEntry } from '../../paxos/slotLists';
import type { Value } from '../../paxos/value';
import { getConfigurationAt } from '../../protocols/pmmc/configuration';
import type { LeaderProposal } from '../../protocols/pmmc/leaderRules';
import type { Pvalue } from '../../protocols/pmmc/messages';
import type { Snapshot } from '../../scenario/run';
import type { Address } from '../../sim/address';
import { getPmmcServer } from './foldedView';

/** The state of each role on a PMMC server; null for roles that it does not have. */
export interface PmmcRolesView {
  readonly replica: PmmcReplicaView | null;
  readonly leader: PmmcLeaderView | null;
  readonly scouts: readonly ScoutOrCommanderView[];
  readonly commanders: readonly (ScoutOrCommanderView & {
    readonly slot: number;
    readonly value: Value;
  })[];
  readonly acceptor: PmmcAcceptorView | null;
}

export interface PmmcReplicaView {
  readonly slotIn: number;
  readonly slotOut: number;
  readonly window: number;
  readonly requests: readonly Value[];
  readonly proposals: readonly SlotEntry<Value>[];
  /** The acceptors of the focused slot. */
  readonly acceptors: readonly Address[];
  readonly holdsLease: boolean | null;
  /** Answers to its lease requests have come too late to count. */
  readonly isLeaseTooShort: boolean;
}

interface PmmcLeaderView {
  readonly state: string;
  readonly ballot: Ballot;
  readonly proposals: readonly SlotEntry<LeaderProposal>[];
  readonly waitsFor: Ballot | null;
}

export interface ScoutOrCommanderView {
  readonly ballot: Ballot;
  readonly answered: readonly Address[];
  readonly waitfor: readonly Address[];
}

interface PmmcAcceptorView {
  readonly ballot: Ballot | null;
  readonly latest: Pvalue | null;
  readonly earlier: number;
  readonly cleared: number;
}

const NONE: IntMap<never> = { size: 0, chunks: [] };

/** Null while the server is down. */
export function getPmmcRolesView(
  snapshot: Snapshot,
  server: Address,
  slot: number,
): PmmcRolesView | null {
  const state = getPmmcServer(snapshot, server);
  if (!state) return null;
  const { leader, acceptor, scouts, commanders } = state;
  return {
    replica: replicaOf(state, slot),
    leader: leader && {
      state: leader.value,
      ballot: leader.context.ballot,
      proposals: getSlotEntries(leader.context.proposals),
      waitsFor: leader.context.preemptedBy,
    },
    scouts: scouts.map(({ context }) => threadOf(context)),
    commanders: commanders.map(({ context }) => {
      return { ...threadOf(context), slot: context.slot, value: context.value };
    }),
    acceptor: acceptor && {
      ballot: acceptor.context.ballot,
      latest: getAt(acceptor.context.accepted, slot) ?? null,
      earlier: getAt(acceptor.context.earlier, slot)?.length ?? 0,
      cleared: acceptor.context.cleared,
    },
  };
}

function replicaOf({ replica, tenant }: PmmcServerState, slot: number): PmmcReplicaView | null {
  if (!replica) return null;
  const { slotIn, slotOut, window, requests, proposals, configurations } = replica.context;
  return {
    slotIn,
    slotOut,
    window,
    requests,
    proposals: getSlotEntries(proposals ?? NONE),
    acceptors: getConfigurationAt(configurations, slot).acceptors,
    holdsLease: tenant && tenant.value === 'holding',
    isLeaseTooShort: tenant?.context.term?.isTooShort ?? false,
  };
}

function threadOf({
  ballot,
  configuration,
  waitfor,
}:
  | PmmcServerState['scouts'][number]['context']
  | PmmcServerState['commanders'][number]['context']) {
  const answered = configuration.acceptors.filter((acceptor) => !waitfor.includes(acceptor));
  return { ballot, answered, waitfor };
}
