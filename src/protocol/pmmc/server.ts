import type { Self } from '../../base/actor';
import type { Address } from '../../base/address';
import { emptyIntMap } from '../../base/intMap';
import type { Ballot } from '../ballot';
import type { Edition } from '../edition';
import { type AcceptorState, freshAcceptor } from './acceptor';
import type { CommanderState } from './commander';
import type { Configuration } from './configuration';
import { type LeaderState, leaderRole } from './leader';
import { newLeader } from './leaderRules';
import { type LandlordState, landlordRole, type TenantState, tenantRole } from './lease';
import { newTenant } from './leaseRules';
import { newTerm, ROUNDS_PER_LEASE } from './leaseTerm';
import { type ReplicaState, replicaRole } from './replica';
import { newReplica } from './replicaRules';
import type { ScoutState } from './scout';
import { type Pace, paceOf, type Settings } from './settings';

/** One server, and the roles that live on it: each is a machine of its own, and none reads another's context. */
export interface PmmcServer {
  readonly protocol: 'pmmc';
  /** Absent before edition 3. */
  readonly edition?: Edition;
  readonly self: Address;
  readonly servers: readonly Address[];
  readonly pace: Pace;
  readonly replicas: readonly Address[];
  readonly replica: ReplicaState | null;
  readonly leader: LeaderState | null;
  /** The leader's, as long as they live. */
  readonly scouts: readonly ScoutState[];
  readonly commanders: readonly CommanderState[];
  readonly acceptor: AcceptorState | null;
  /** With leases: what its replica holds, and what its acceptor has granted. */
  readonly tenant: TenantState | null;
  readonly landlord: LandlordState | null;
  /** Somebody here waits for an answer, so that the retry timer runs. */
  readonly isRetrying: boolean;
  /** The highest slot_out that each replica has reported, in the order of `replicas`. */
  readonly progress: readonly number[];
  /** Times that it told its own. */
  readonly reports: number;
}

export function makeServer({ address, servers, timers }: Self, settings: Settings): PmmcServer {
  const { replicas = servers, ...members } = settings.roles;
  const first = firstConfiguration(servers, members);
  const pace = paceOf(timers);
  const leader = newLeader(address, pace, settings.preemption, [first]);
  const { edition } = settings;
  const replica = {
    ...newReplica(settings.window, [first]),
    ...(edition >= 3 && { self: address, origins: emptyIntMap<Address>() }),
  };
  return {
    protocol: 'pmmc',
    ...(edition >= 3 && { edition }),
    self: address,
    servers,
    pace,
    replicas,
    replica: replicas.includes(address) ? replicaRole.initial(replica) : null,
    leader: first.leaders.includes(address) ? leaderRole.initial(leader) : null,
    scouts: [],
    commanders: [],
    acceptor: first.acceptors.includes(address) ? blankAcceptor(settings) : null,
    ...leaseRoles(first.acceptors, replicas, address, pace, settings),
    isRetrying: false,
    progress: replicas.map(() => 1),
    reports: 0,
  };
}

/** The first acceptors grant the lease. Before edition 3 they do so for ever, whoever votes later. */
function leaseRoles(
  acceptors: readonly Address[],
  replicas: readonly Address[],
  self: Address,
  pace: Pace,
  { improvements, edition }: Settings,
): Pick<PmmcServer, 'tenant' | 'landlord'> {
  if (!improvements.includes('lease')) return { tenant: null, landlord: null };
  const tenant =
    edition >= 3
      ? { ...newTenant(acceptors, pace.lease / ROUNDS_PER_LEASE), term: newTerm(1) }
      : newTenant(acceptors, Math.floor(pace.lease / 2));
  return {
    tenant: replicas.includes(self) ? tenantRole.initial(tenant) : null,
    landlord: acceptors.includes(self) ? blankLandlord(pace) : null,
  };
}

export function firstConfiguration(
  servers: readonly Address[],
  { acceptors = servers, leaders = servers }: Settings['roles'],
): Configuration {
  return { since: 1, acceptors, leaders };
}

export const blankLandlord = ({ lease: length }: Pace): LandlordState =>
  landlordRole.initial({ holder: null, length });

export const blankAcceptor = ({ improvements }: Settings) =>
  freshAcceptor(!improvements.includes('one-value'));

/** What is left of a server up or down. */
export type PmmcRecords = Pick<PmmcServer, 'protocol' | 'replica' | 'acceptor'>;

/** What a crash leaves behind when the storage is kept. Scouts, commanders and what a leader wanted are gone. */
export interface DurablePmmc {
  readonly protocol: 'pmmc';
  readonly replica: ReplicaState | null;
  readonly acceptor: AcceptorState | null;
  readonly leader: DurableLeader | null;
  /** How many times its replica asked for the lease. */
  readonly asked: number;
  readonly landlord: LandlordState | null;
}

interface DurableLeader {
  readonly ballot: Ballot;
  readonly configurations: readonly Configuration[];
  readonly cleared: number;
}

export function keepDurable({
  replica,
  acceptor,
  leader,
  tenant,
  landlord,
}: PmmcServer): DurablePmmc {
  const { ballot, configurations, cleared } = leader?.context ?? {};
  const kept = ballot && configurations ? { ballot, configurations, cleared: cleared ?? 0 } : null;
  return {
    protocol: 'pmmc',
    replica,
    acceptor,
    leader: kept,
    asked: tenant?.context.round ?? 0,
    landlord,
  };
}

/** A leader never uses a ballot twice, nor a replica the number of a question for the lease. */
export function revive(
  blank: PmmcServer,
  { replica, acceptor, leader, asked, landlord }: DurablePmmc,
  { preemption }: Settings,
): PmmcServer {
  const { self } = blank;
  const tenant = blank.tenant && {
    ...blank.tenant,
    context: { ...blank.tenant.context, round: asked },
  };
  if (!leader) return { ...blank, replica, acceptor, tenant, landlord, leader: null };
  const context = {
    ...newLeader(self, blank.pace, preemption, leader.configurations),
    ballot: { round: leader.ballot.round + 1, server: self },
    cleared: leader.cleared,
  };
  return { ...blank, replica, acceptor, tenant, landlord, leader: leaderRole.initial(context) };
}

// ---- clients ------------------------------------------------------------------------------------------------------

/** Whether its replica deals with clients: with leases, only the one that holds the lease does. */
export function servesClients({ replica, tenant }: PmmcServer): boolean {
  return replica !== null && (tenant === null || tenant.value === 'holding');
}

/** Whether its replica may answer a read from what it has performed. */
export function mayReadLocally({ replica, tenant }: PmmcServer): boolean {
  if (!replica || tenant?.value !== 'holding') return false;
  const { upTo, term } = tenant.context;
  // Before edition 3 the first acceptors grant the lease, and cannot tell what later ones have accepted.
  if (!term && replica.context.configurations.length > 1) return false;
  return upTo !== null && replica.context.slotOut > upTo;
}
