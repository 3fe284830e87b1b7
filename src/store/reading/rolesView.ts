import type { Address } from '../../base/address';
import { getAt, type IntMap } from '../../base/intMap';
import type { RolesServer } from '../../cluster/world';
import type { Ballot } from '../../protocol/ballot';
import { configurationAt } from '../../protocol/pmmc/configuration';
import type { Proposal } from '../../protocol/pmmc/leader';
import type { Pvalue } from '../../protocol/pmmc/messages';
import type { Value } from '../../protocol/value';
import type { Moment } from '../../scenarios/run';
import { rolesServer } from './foldedView';
import { type Entry, entriesOf } from './slotLists';

/** One server of PMMC unfolded: what each role that lives on it holds. Null for one that does not live there. */
export interface RolesView {
  readonly replica: ReplicaRole | null;
  readonly leader: LeaderRole | null;
  readonly scouts: readonly ThreadView[];
  readonly commanders: readonly (ThreadView & { readonly slot: number; readonly value: Value })[];
  readonly acceptor: AcceptorRole | null;
}

export interface ReplicaRole {
  readonly slotIn: number;
  readonly slotOut: number;
  readonly window: number;
  readonly requests: readonly Value[];
  readonly proposals: readonly Entry<Value>[];
  /** Who decides the slot in focus. */
  readonly acceptors: readonly Address[];
  readonly holdsLease: boolean | null;
  /** Answers to its lease requests have come too late to count. */
  readonly isLeaseTooShort: boolean;
}

interface LeaderRole {
  readonly state: string;
  readonly ballot: Ballot;
  readonly proposals: readonly Entry<Proposal>[];
  readonly waitsFor: Ballot | null;
}

/** A scout or a commander, and how far it is. */
export interface ThreadView {
  readonly ballot: Ballot;
  readonly answered: readonly Address[];
  readonly waitfor: readonly Address[];
}

interface AcceptorRole {
  readonly ballot: Ballot | null;
  readonly latest: Pvalue | null;
  readonly earlier: number;
  readonly cleared: number;
}

const NONE: IntMap<never> = { size: 0, chunks: [] };

/** Null while it is down. */
export function rolesView(moment: Moment, server: Address, slot: number): RolesView | null {
  const state = rolesServer(moment, server);
  if (!state) return null;
  const { leader, acceptor, scouts, commanders } = state;
  return {
    replica: replicaOf(state, slot),
    leader: leader && {
      state: leader.value,
      ballot: leader.context.ballot,
      proposals: entriesOf(leader.context.proposals),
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

function replicaOf({ replica, tenant }: RolesServer, slot: number): ReplicaRole | null {
  if (!replica) return null;
  const { slotIn, slotOut, window, requests, proposals, configurations } = replica.context;
  return {
    slotIn,
    slotOut,
    window,
    requests,
    proposals: entriesOf(proposals ?? NONE),
    acceptors: configurationAt(configurations, slot).acceptors,
    holdsLease: tenant && tenant.value === 'holding',
    isLeaseTooShort: tenant?.context.term?.isTooShort ?? false,
  };
}

function threadOf({
  ballot,
  configuration,
  waitfor,
}: RolesServer['scouts'][number]['context'] | RolesServer['commanders'][number]['context']) {
  const answered = configuration.acceptors.filter((acceptor) => !waitfor.includes(acceptor));
  return { ballot, answered, waitfor };
}
