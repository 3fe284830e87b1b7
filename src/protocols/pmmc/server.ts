import { emptyIntMap } from '#lib/intMap';
import type { ActorConfig } from '#simulator/actor';
import type { Address } from '#simulator/address';
import { createInitialState } from '#simulator/stepper';
import type { Ballot } from '../shared/ballot.ts';
import type { Edition } from '../shared/edition.ts';
import { type AcceptorState, createInitialAcceptor } from './acceptor.ts';
import type { CommanderState } from './commander.ts';
import type { PmmcConfiguration } from './configuration.ts';
import { isLeaseStranded } from './editions/lease.ts';
import { getGcBoundAcrossConfigurations } from './garbageCollection.ts';
import { type LeaderState, leaderMachine } from './leader.ts';
import { createLeaderContext } from './leaderRules.ts';
import {
  type LeaseGranterState,
  type LeaseHolderState,
  leaseGranterRole,
  leaseMachine,
} from './lease.ts';
import { createLeaseHolderContext } from './leaseRules.ts';
import type { ProgressMessage } from './messages.ts';
import { type ReplicaState, replicaRole } from './replica.ts';
import { createReplicaContext } from './replicaRules.ts';
import type { ScoutState } from './scout.ts';
import { getPmmcTimeouts, type PmmcSettings, type PmmcTimeouts } from './settings.ts';

/**
 * A server and its roles. Each role is a separate state machine that cannot read the others'
 * contexts.
 */
export interface PmmcServer {
  readonly protocol: 'pmmc';
  /**
   * The edition (version of the protocol's behaviour) that the server runs. It is absent before
   * edition 3.
   */
  readonly edition?: Edition;
  readonly self: Address;
  readonly servers: readonly Address[];
  readonly pace: PmmcTimeouts;
  readonly replicas: readonly Address[];
  readonly replica: ReplicaState | null;
  readonly leader: LeaderState | null;
  /** The leader's running scouts and commanders. */
  readonly scouts: readonly ScoutState[];
  readonly commanders: readonly CommanderState[];
  readonly acceptor: AcceptorState | null;
  /**
   * The replica's lease holder role; `landlord` is the acceptor's lease granter role. Both are null
   * without leases. The fields cannot be renamed, because a run's digest covers their names.
   */
  readonly tenant: LeaseHolderState | null;
  readonly landlord: LeaseGranterState | null;
  /** Whether the retry timer is running because some role awaits a reply. */
  readonly isRetrying: boolean;
  /** The highest slot_out that each replica has reported, in the order of `replicas`. */
  readonly progress: readonly number[];
  /** Number of progress reports sent. */
  readonly reports: number;
}

/** The rules of a PMMC server that belong to no single role. */
export interface ServerRules {
  create(config: ActorConfig, settings: PmmcSettings): PmmcServer;
  /** Whether replicas report their progress even without garbage collection. */
  readonly reportsToCatchUp: boolean;
  /** The last slot that may be garbage-collected after this report. */
  getGcBound(server: PmmcServer, report: ProgressMessage, settings: PmmcSettings): number;
}

export const SERVER_RULES: ServerRules = {
  create: createPmmcServer,
  reportsToCatchUp: true,
  getGcBound: ({ progress }, { configurations = [], slotOut }) =>
    getGcBoundAcrossConfigurations(progress, configurations, slotOut),
};

function createPmmcServer(
  { address, servers, timers }: ActorConfig,
  settings: PmmcSettings,
): PmmcServer {
  const { replicas = servers, ...members } = settings.roles;
  const first = getInitialConfiguration(servers, members);
  const pace = getPmmcTimeouts(timers);
  const leader = createLeaderContext(address, pace, settings.preemption, [first]);
  const replica = {
    ...createReplicaContext(settings.window, [first]),
    self: address,
    origins: emptyIntMap<Address>(),
  };
  return {
    protocol: 'pmmc',
    edition: settings.edition,
    self: address,
    servers,
    pace,
    replicas,
    replica: replicas.includes(address) ? replicaRole.initial(replica) : null,
    leader: first.leaders.includes(address) ? createInitialState(leaderMachine, leader) : null,
    scouts: [],
    commanders: [],
    acceptor: first.acceptors.includes(address) ? createAcceptorForSettings(settings) : null,
    ...leaseRoles(first.acceptors, replicas, address, pace, settings),
    isRetrying: false,
    progress: replicas.map(() => 1),
    reports: 0,
  };
}

/**
 * Creates a server's lease holder and lease granter roles, if leases are enabled. The acceptors of
 * the first configuration grant the lease initially.
 */
function leaseRoles(
  acceptors: readonly Address[],
  replicas: readonly Address[],
  self: Address,
  pace: PmmcTimeouts,
  { improvements }: PmmcSettings,
): Pick<PmmcServer, 'tenant' | 'landlord'> {
  if (!improvements.includes('lease')) return { tenant: null, landlord: null };
  const tenant = createLeaseHolderContext(acceptors, pace.lease);
  return {
    tenant: replicas.includes(self) ? createInitialState(leaseMachine, tenant) : null,
    landlord: acceptors.includes(self) ? createLeaseGranter(pace) : null,
  };
}

export function getInitialConfiguration(
  servers: readonly Address[],
  { acceptors = servers, leaders = servers }: PmmcSettings['roles'],
): PmmcConfiguration {
  return { since: 1, acceptors, leaders };
}

export const createLeaseGranter = ({ lease: length }: PmmcTimeouts): LeaseGranterState =>
  leaseGranterRole.initial({ holder: null, length });

export const createAcceptorForSettings = ({ improvements }: PmmcSettings) =>
  createInitialAcceptor(!improvements.includes('one-value'));

/** The data available from both a running server and a crashed server's disk. */
export type PmmcRecords = Pick<PmmcServer, 'protocol' | 'replica' | 'acceptor'>;

/** The state that survives a crash. Scouts, commanders and the leader's proposals are lost. */
export interface DurablePmmcServer {
  readonly protocol: 'pmmc';
  readonly replica: ReplicaState | null;
  readonly acceptor: AcceptorState | null;
  readonly leader: DurableLeader | null;
  /** Number of lease requests made. */
  readonly asked: number;
  readonly landlord: LeaseGranterState | null;
}

interface DurableLeader {
  readonly ballot: Ballot;
  readonly configurations: readonly PmmcConfiguration[];
  readonly cleared: number;
}

export function toDurablePmmcServer({
  replica,
  acceptor,
  leader,
  tenant,
  landlord,
}: PmmcServer): DurablePmmcServer {
  const { ballot, configurations, cleared } = leader?.context ?? {};
  const savedLeader =
    ballot && configurations ? { ballot, configurations, cleared: cleared ?? 0 } : null;
  return {
    protocol: 'pmmc',
    replica,
    acceptor,
    leader: savedLeader,
    asked: tenant?.context.round ?? 0,
    landlord,
  };
}

/**
 * Restores a server from its disk after a restart. The leader's ballot and the lease request
 * numbers continue above the saved ones, so that neither is ever reused.
 */
export function restorePmmcServer(
  blank: PmmcServer,
  { replica, acceptor, leader, asked, landlord }: DurablePmmcServer,
  { preemption }: PmmcSettings,
): PmmcServer {
  const { self } = blank;
  const tenant = blank.tenant && {
    ...blank.tenant,
    context: { ...blank.tenant.context, round: asked },
  };
  if (!leader) return { ...blank, replica, acceptor, tenant, landlord, leader: null };
  const context = {
    ...createLeaderContext(self, blank.pace, preemption, leader.configurations),
    ballot: { round: leader.ballot.round + 1, server: self },
    cleared: leader.cleared,
  };
  return {
    ...blank,
    replica,
    acceptor,
    tenant,
    landlord,
    leader: createInitialState(leaderMachine, context),
  };
}

// ---- clients ------------------------------------------------------------------------------------------------------

/**
 * Whether this server answers clients. Every replica does, except that with leases only the lease
 * holder does.
 */
export function servesClients({ replica, tenant }: PmmcServer): boolean {
  return replica !== null && (tenant === null || tenant.value === 'holding');
}

/** Whether the replica may answer a read from its own state. */
export function mayReadLocally({ replica, tenant }: PmmcServer): boolean {
  if (!replica || tenant?.value !== 'holding') return false;
  if (isLeaseStranded(tenant.context, replica.context)) return false;
  const { upTo } = tenant.context;
  return upTo !== null && replica.context.slotOut > upTo;
}
