import type { BasicServerData } from '../adapter/types.ts';
import type { BasicMessage } from '../messages.ts';
import type { Peer } from '../peer.ts';
import type { BasicCall } from '../router.ts';

export interface BasicTypes {
  readonly message: BasicMessage;
  readonly call: BasicCall;
  readonly state: Peer;
  readonly data: BasicServerData;
  readonly settings: unknown;
}
