import { getAt } from '../../lib/intMap';
import { pmmcExecutionOrderProperty } from '../../protocols/pmmc/invariants/properties';
import { combineByProtocol } from './combineProperties';
import { ELECTION_PROPERTIES } from './election';
import { FOLLOWER_PROPERTIES } from './followers';
import { leaderServerProperty } from './leaderStep';
import { LEADER_PROPERTIES } from './leaders';
import type { SafetyProperty } from './property';

// PMMC's invariants and DSLabs' log requirements. Each is checked independently of the protocol, by
// recomputing a role's conclusions from the facts. A5 and R1 are covered by SD-future and
// SD-agreement, which use the history of votes and decisions.

/** R2, R4, and the half of R3 that is not KV-fold. */
const EXECUTION_ORDER_INFO = {
  id: 'MP-exec-order',
  alsoKnownAs: ['R2', 'R3', 'R4'],
  says: 'A server applies slot after slot from the first on, each only when it knows what is decided there.',
} as const;

const multiExecutionOrderProperty = leaderServerProperty(EXECUTION_ORDER_INFO, {
  concerns: ({ kept, is }) => {
    const { executed } = is.learner.context;
    return (
      executed !== (kept?.learner.context.executed ?? 0) ||
      (is.service !== undefined && is.service.applied !== executed)
    );
  },
  check({ kept, is }) {
    const { executed, decided } = is.learner.context;
    const before = kept?.learner.context.executed ?? 0;
    if (executed < before) return { executed, before };
    for (let slot = before + 1; slot <= executed; slot++)
      if (getAt(decided, slot) === undefined) return { executed, slot };
    const applied = is.service?.applied ?? executed;
    return applied === executed ? null : { executed, applied };
  },
});

export const executionOrderProperty = combineByProtocol(EXECUTION_ORDER_INFO, [
  multiExecutionOrderProperty,
  pmmcExecutionOrderProperty,
]);

/** Properties of leader-based protocols, in addition to the single-decree ones. */
export const LEADER_BASED_PROPERTIES: readonly SafetyProperty[] = [
  ...FOLLOWER_PROPERTIES,
  ...ELECTION_PROPERTIES,
  ...LEADER_PROPERTIES,
  executionOrderProperty,
];
