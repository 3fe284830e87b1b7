import type { MultiCall, MultiMessage, MultiRecords, MultiServer } from '../index.ts';
import type { MultiKvState } from '../kv/server.ts';
import type { MultiOptions } from './options.ts';

/** The state of a Multi-Paxos server. It has a key/value service if the cluster has clerks. */
export type MultiServerState = MultiServer & { readonly service?: MultiKvState };

export interface MultiTypes {
  readonly state: MultiServerState;
  readonly data: MultiRecords;
  readonly message: MultiMessage;
  readonly call: MultiCall;
  readonly options: MultiOptions;
}
