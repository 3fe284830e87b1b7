/**
 * Clerks and the MIT lab's replica for basic Paxos. The key/value servers of other protocols load
 * with those protocols.
 */
import { lazy } from '../../lib/lazy';

export const LAZY_KV_SERVICE = lazy('the key/value service', () => import('./service'));

export type { ReplicaState } from '../../protocols/basic/kv/replica';
export type { PendingRequest, ReplicaContext } from '../../protocols/basic/kv/replicaRules';
export type { AnyMessage, BasicKvServer } from '../../protocols/basic/kv/server';
export type { MultiKvServer, MultiKvState } from '../../protocols/multi/kv/server';
export type { PmmcKvServer, PmmcKvState } from '../../protocols/pmmc/kv/server';
export type { ClerkState } from './clerk';
export type { ClerkCommand } from './clerkActor';
export type { ClerkContext, QueuedCall } from './clerkRules';
export { formatOperation } from './formatOperation';
export type { KvMessage, KvReplyMessage, KvRequestMessage } from './messages';
export { getKvMessageIdentity } from './messages';
export type { KvOperation, KvRequest, OperationKind } from './operation';
export { decodeOperation, encodeOperation, isSameOperation, NO_OP } from './operation';
export type { KvRuleId } from './ruleDescriptions';
export type { AppendAnswer, ClerkSession, KvDatabase, KvState } from './store';
export { applyOperation, lookUpKey } from './store';
