import type { BasicTypes } from '../basic/adapter/types';
import type { MultiTypes } from '../multi/adapter/types';
import type { PmmcTypes } from '../pmmc/adapter/types';

/** The types of each protocol's server state, stored data, messages, calls and options. */
export interface ProtocolTypes {
  readonly basic: BasicTypes;
  readonly multi: MultiTypes;
  readonly pmmc: PmmcTypes;
}

export type ProtocolName = keyof ProtocolTypes;
