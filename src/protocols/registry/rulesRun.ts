import type { ProtocolName } from '../api/settings.ts';
import type { ServerState } from '../api/world.ts';
import { listMultiRulesRun } from '../multi/rulesRun.ts';
import { listPmmcRulesRun } from '../pmmc/rulesRun.ts';
import type { ListRulesRun } from '../shared/pseudocode.ts';

const RULES_RUN: Readonly<Record<ProtocolName, ListRulesRun<never>>> = {
  basic: ({ reported }) => reported,
  multi: listMultiRulesRun,
  pmmc: listPmmcRulesRun,
};

export const getRulesRunLister = (protocol: ProtocolName): ListRulesRun<ServerState> =>
  RULES_RUN[protocol] as ListRulesRun<ServerState>;
