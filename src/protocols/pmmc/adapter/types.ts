import type { PmmcCall, PmmcMessage, PmmcRecords, PmmcServer } from '../index.ts';
import type { PmmcKvState } from '../kv/server.ts';
import type { PmmcOptions } from './options.ts';

/** The state of a PMMC server. It has a key/value service if the cluster has clerks. */
export type PmmcServerState = PmmcServer & { readonly service?: PmmcKvState };

export interface PmmcTypes {
  readonly state: PmmcServerState;
  readonly data: PmmcRecords;
  readonly message: PmmcMessage;
  readonly call: PmmcCall;
  readonly options: PmmcOptions;
}
