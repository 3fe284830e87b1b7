/** The parts of the key/value service that all protocols share: clerks, operations and the store. */

export { formatOperation } from '../ruleText';
export type { ClerkState } from './clerk';
export { type ClerkCommand, createClerkActor } from './clerkActor';
export { type ClerkContext, getTargetServers, type QueuedCall } from './clerkRules';
export type { KvMessage, KvReplyMessage, KvRequestMessage } from './messages';
export { getKvMessageIdentity } from './messages';
export type { KvOperation, KvRequest, OperationKind } from './operation';
export { decodeOperation, encodeOperation, isSameOperation, NO_OP } from './operation';
export { describeKvRule, type KvRuleId } from './ruleDescriptions';
export type { AppendAnswer, ClerkSession, KvDatabase, KvState } from './store';
export { applyOperation, lookUpKey } from './store';
