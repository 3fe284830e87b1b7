import type { ProtocolName } from '../api/settings';
import type { ServerState } from '../api/world';
import { BASIC_PSEUDOCODE } from '../basic/pseudocode';
import { listMultiRulesRun, MULTI_PSEUDOCODE } from '../multi/pseudocode';
import { listPmmcRulesRun, PMMC_PSEUDOCODE } from '../pmmc/pseudocode';
import { getClientPseudocode } from '../shared/kv/pseudocode';
import type { ListRulesRun, RolePseudocode } from '../shared/pseudocode';
import { getProtocol } from './protocols';

/** Apart from the inspectors, so that a lesson does not download those. */
const PSEUDOCODE: Readonly<Record<ProtocolName, readonly RolePseudocode[]>> = {
  basic: BASIC_PSEUDOCODE,
  multi: MULTI_PSEUDOCODE,
  pmmc: PMMC_PSEUDOCODE,
};

export const getPseudocode = (protocol: ProtocolName): readonly RolePseudocode[] =>
  PSEUDOCODE[protocol];

const RULES_RUN: Readonly<Record<ProtocolName, ListRulesRun<never>>> = {
  basic: ({ reported }) => reported,
  multi: listMultiRulesRun,
  pmmc: listPmmcRulesRun,
};

export const getRulesRunLister = (protocol: ProtocolName): ListRulesRun<ServerState> =>
  RULES_RUN[protocol] as ListRulesRun<ServerState>;

/** The servers' roles, followed by the client. A client asks all servers if only a leader takes requests. */
export const getPseudocodeWithClient = (protocol: ProtocolName): readonly RolePseudocode[] => [
  ...PSEUDOCODE[protocol],
  getClientPseudocode(getProtocol(protocol).hasLeader),
];
