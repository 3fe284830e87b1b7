import type { IntMap } from '#lib/intMap';
import type { BasicCall, BasicMessage, PaxosInstance, Peer } from '../index.ts';
import type { ReplicaState } from '../kv/replica.ts';
import type { BasicOptions } from './options.ts';

/** The state of a basic Paxos server. It has a key/value replica if the cluster has clerks. */
export type BasicServerState = Peer & { readonly replica?: ReplicaState };

/** The durable part of a basic Paxos peer. */
export interface BasicServerData {
  readonly instances: IntMap<Pick<PaxosInstance, 'acceptor' | 'learner'>>;
  readonly min: number;
  readonly max: number;
  readonly done: readonly number[];
}

export interface BasicTypes {
  readonly state: BasicServerState;
  readonly data: BasicServerData;
  readonly message: BasicMessage;
  readonly call: BasicCall;
  readonly options: BasicOptions;
}
