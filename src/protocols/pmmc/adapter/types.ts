import type { PmmcCall, PmmcMessage, PmmcRecords, PmmcServer } from '..';
import type { PmmcKvState } from '../kv/server';
import type { PmmcOptions } from './options';

/** Has a key/value service if the cluster has clerks. */
export type PmmcServerState = PmmcServer & { readonly service?: PmmcKvState };

export interface PmmcTypes {
  readonly state: PmmcServerState;
  readonly data: PmmcRecords;
  readonly message: PmmcMessage;
  readonly call: PmmcCall;
  readonly options: PmmcOptions;
}
