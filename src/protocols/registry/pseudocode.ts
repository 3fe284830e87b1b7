import type { ProtocolName } from '../api/settings.ts';
import { BASIC_PSEUDOCODE } from '../basic/pseudocode.ts';
import { MULTI_PSEUDOCODE } from '../multi/pseudocode.ts';
import { PMMC_PSEUDOCODE } from '../pmmc/pseudocode.ts';
import { getClientPseudocode } from '../shared/kv/pseudocode.ts';
import type { RolePseudocode } from '../shared/pseudocode.ts';
import { getProtocol } from './protocols.ts';

/** Apart from the inspectors, so that a lesson does not download those. */
const PSEUDOCODE: Readonly<Record<ProtocolName, readonly RolePseudocode[]>> = {
  basic: BASIC_PSEUDOCODE,
  multi: MULTI_PSEUDOCODE,
  pmmc: PMMC_PSEUDOCODE,
};

export const getPseudocode = (protocol: ProtocolName): readonly RolePseudocode[] =>
  PSEUDOCODE[protocol];

/** The servers' roles, followed by the client. A client asks all servers if only a leader takes requests. */
export const getPseudocodeWithClient = (protocol: ProtocolName): readonly RolePseudocode[] => [
  ...PSEUDOCODE[protocol],
  getClientPseudocode(getProtocol(protocol).hasLeader),
];
