import type { ProtocolName } from '../api/settings.ts';
import { BASIC_PSEUDOCODE } from '../basic/pseudocode.ts';
import { MULTI_PSEUDOCODE } from '../multi/pseudocode.ts';
import { PMMC_PSEUDOCODE } from '../pmmc/pseudocode.ts';
import { getClientPseudocode } from '../shared/kv/pseudocode.ts';
import type { RolePseudocode } from '../shared/pseudocode.ts';
import { getProtocol } from './protocols.ts';

/**
 * The pseudocode of each protocol's roles. It is registered separately from the protocols' code for
 * the Inspector panel, so that a lesson does not have to download that code.
 */
const PSEUDOCODE: Readonly<Record<ProtocolName, readonly RolePseudocode[]>> = {
  basic: BASIC_PSEUDOCODE,
  multi: MULTI_PSEUDOCODE,
  pmmc: PMMC_PSEUDOCODE,
};

export const getPseudocode = (protocol: ProtocolName): readonly RolePseudocode[] =>
  PSEUDOCODE[protocol];

/**
 * Returns the pseudocode of the servers' roles, followed by the client's. The client asks all
 * servers if the protocol has a leader, since only the leader takes requests.
 */
export const getPseudocodeWithClient = (protocol: ProtocolName): readonly RolePseudocode[] => [
  ...PSEUDOCODE[protocol],
  getClientPseudocode(getProtocol(protocol).hasLeader),
];
