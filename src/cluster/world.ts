import type { IntMap } from '../lib/intMap';
import type { ClerkCommand, ClerkState } from '../paxos/kv';
import type {
  BasicCall as LibraryCall,
  BasicMessage as LibraryMessage,
  PaxosInstance,
  Peer,
} from '../protocols/basic';
import type { ReplicaState } from '../protocols/basic/kv/replica';
import type { AnyMessage } from '../protocols/basic/kv/server';
import type {
  MultiCall as LeaderCall,
  MultiMessage as LeaderMessage,
  MultiRecords,
  MultiServer,
} from '../protocols/multi';
import type { MultiKvState } from '../protocols/multi/kv/server';
import type { PmmcCall, PmmcMessage, PmmcRecords, PmmcServer } from '../protocols/pmmc';
import type { PmmcKvState } from '../protocols/pmmc/kv/server';
import type { Address } from '../sim/address';
import type { SimEvent, StepOutcome } from '../sim/events';
import { findServer, type World } from '../sim/world';

/** Has a replica if the cluster has clerks. */
export type BasicServerState = Peer & { readonly replica?: ReplicaState };
/** Has a key/value service if the cluster has clerks. */
export type MultiServerState = MultiServer & { readonly service?: MultiKvState };
/** Has a key/value service if the cluster has clerks. */
export type PmmcServerState = PmmcServer & { readonly service?: PmmcKvState };
/** All servers in a cluster run the same protocol. */
export type ServerState = BasicServerState | MultiServerState | PmmcServerState;

/** The durable part of a basic Paxos peer. */
export interface BasicServerData {
  readonly instances: IntMap<Pick<PaxosInstance, 'acceptor' | 'learner'>>;
  readonly min: number;
  readonly max: number;
  readonly done: readonly number[];
}
export type MultiServerData = MultiRecords;

/** The data available from both a running server and a crashed server's disk. */
export type ServerData = BasicServerData | MultiServerData | PmmcRecords;

/** Paxos messages between servers, plus clerk requests and replies. */
export type ClusterMessage = AnyMessage;
export type PaxosMessage = LibraryMessage | LeaderMessage | PmmcMessage;
export type ClusterCall = LibraryCall | LeaderCall | PmmcCall | ClerkCommand;
export type ClusterWorld = World<ServerState, ClusterMessage, ClerkState>;
export type ClusterEvent = SimEvent<ClusterCall>;
export type ClusterOutcome = StepOutcome<ClusterMessage>;

/** One step, as passed to properties. */
export interface ObservedStep {
  readonly before: ClusterWorld;
  readonly event: ClusterEvent;
  readonly outcome: ClusterOutcome;
  readonly after: ClusterWorld;
}

/** Null if the server is down. */
export function getServerState(world: ClusterWorld, server: Address): ServerState | null {
  return findServer(world, server)?.state ?? null;
}
