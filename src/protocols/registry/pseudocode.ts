import type { ProtocolName } from '../api/settings';
import { BASIC_PSEUDOCODE } from '../basic/pseudocode';
import { MULTI_PSEUDOCODE } from '../multi/pseudocode';
import { PMMC_PSEUDOCODE } from '../pmmc/pseudocode';
import { getClientPseudocode } from '../shared/kv/pseudocode';
import type { RolePseudocode } from '../shared/pseudocode';
import { getProtocol } from './protocols';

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
