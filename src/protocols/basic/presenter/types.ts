import type { BasicServerData } from '../adapter/types';
import type { BasicMessage } from '../messages';
import type { Peer } from '../peer';
import type { BasicCall } from '../router';

export interface BasicTypes {
  readonly message: BasicMessage;
  readonly call: BasicCall;
  readonly state: Peer;
  readonly data: BasicServerData;
  readonly settings: unknown;
}
