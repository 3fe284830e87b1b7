import { createFollowerProperties } from '../../api/properties/followers.ts';
import type { SafetyProperty } from '../../api/properties/property.ts';
import type { MultiRecords } from '../slots.ts';
import { ELECTION_PROPERTIES } from './election.ts';
import { executionOrderProperty } from './execution.ts';
import { GC_PROPERTIES } from './garbageCollection.ts';
import { LEADER_PROPERTIES } from './leaders.ts';
import { LOG_PROPERTIES } from './logs.ts';

export const FOLLOWER_PROPERTIES = createFollowerProperties<MultiRecords>(
  ({ acceptor }) => acceptor.context,
);

/**
 * The invariants of Multi-Paxos: those of the PMMC paper, and DSLabs' requirements for logs. Each
 * recomputes a role's conclusions from the history variables. The paper's A5 and R1 are covered by
 * the shared properties SD-future and SD-agreement.
 */
export const MULTI_INVARIANTS: readonly SafetyProperty[] = [
  ...FOLLOWER_PROPERTIES,
  ...ELECTION_PROPERTIES,
  ...LEADER_PROPERTIES,
  executionOrderProperty,
  ...LOG_PROPERTIES,
  ...GC_PROPERTIES,
];
