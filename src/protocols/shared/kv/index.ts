/** The parts of the key/value service that all protocols share: clerks, operations and the store. */

export { formatOperation } from '../ruleText.ts';
export type { ClerkState } from './clerk.ts';
export { type ClerkCommand, createClerkActor } from './clerkActor.ts';
export { type ClerkContext, getTargetServers, type QueuedCall } from './clerkRules.ts';
export type { KvMessage, KvReplyMessage, KvRequestMessage } from './messages.ts';
export { getKvMessageIdentity } from './messages.ts';
export type { KvOperation, KvRequest, OperationKind } from './operation.ts';
export { decodeOperation, encodeOperation, isSameOperation, NO_OP } from './operation.ts';
export { describeKvRule, type KvRuleId } from './ruleDescriptions.ts';
export type { AppendAnswer, ClerkSession, KvDatabase, KvState } from './store.ts';
export { applyOperation, lookUpKey } from './store.ts';
