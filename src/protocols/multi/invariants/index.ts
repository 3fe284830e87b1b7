import { createFollowerProperties } from '../../api/properties/followers';
import type { SafetyProperty } from '../../api/properties/property';
import type { MultiRecords } from '../slots';
import { ELECTION_PROPERTIES } from './election';
import { executionOrderProperty } from './execution';
import { GC_PROPERTIES } from './garbageCollection';
import { LEADER_PROPERTIES } from './leaders';
import { LOG_PROPERTIES } from './logs';

export const FOLLOWER_PROPERTIES = createFollowerProperties<MultiRecords>(
  ({ acceptor }) => acceptor.context,
);

/**
 * The paper's invariants and DSLabs' log requirements. Each recomputes a role's conclusions from the
 * facts. A5 and R1 are covered by SD-future and SD-agreement.
 */
export const MULTI_INVARIANTS: readonly SafetyProperty[] = [
  ...FOLLOWER_PROPERTIES,
  ...ELECTION_PROPERTIES,
  ...LEADER_PROPERTIES,
  executionOrderProperty,
  ...LOG_PROPERTIES,
  ...GC_PROPERTIES,
];
