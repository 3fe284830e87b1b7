import type { BasicTypes } from '../basic/adapter/types.ts';
import type { MultiTypes } from '../multi/adapter/types.ts';
import type { PmmcTypes } from '../pmmc/adapter/types.ts';

/** The types of each protocol's server state, stored data, messages, calls and options. */
export interface ProtocolTypes {
  readonly basic: BasicTypes;
  readonly multi: MultiTypes;
  readonly pmmc: PmmcTypes;
}

export type ProtocolName = keyof ProtocolTypes;
