import type { ProtocolName } from '../api/settings';
import type { ServerState } from '../api/world';
import { listMultiRulesRun } from '../multi/rulesRun';
import { listPmmcRulesRun } from '../pmmc/rulesRun';
import type { ListRulesRun } from '../shared/pseudocode';

const RULES_RUN: Readonly<Record<ProtocolName, ListRulesRun<never>>> = {
  basic: ({ reported }) => reported,
  multi: listMultiRulesRun,
  pmmc: listPmmcRulesRun,
};

export const getRulesRunLister = (protocol: ProtocolName): ListRulesRun<ServerState> =>
  RULES_RUN[protocol] as ListRulesRun<ServerState>;
