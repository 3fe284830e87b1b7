/** Multi-Paxos with a stable leader (CS 505, DSLabs lab 3). */

export { acceptorRole } from './acceptor';
export type { AcceptorContext } from './acceptorRules';
export { createMultiPeerWithBugs, MULTI_BUG_GROUPS, MULTI_BUGS, type MultiBug } from './bugs';
export { leaderMachine } from './leader';
export type { LeaderContext, LeaderProposal, PromiseReport } from './leaderTypes';
export { learnerRole } from './learner';
export type { LearnerContext } from './learnerRules';
export type { MultiMessage, MultiMessageKind } from './messages';
export { getMultiMessageIdentity, getMultiMessageSlots, isMultiReply } from './messages';
export type { MultiCall } from './router';
export { createMultiPeer } from './router';
export type { MultiServer } from './server';
export type { MultiSettings } from './settings';
export type { MultiRecords } from './slots';
export { firstNonCleared, isMultiLeader, lastNonEmpty } from './slots';
