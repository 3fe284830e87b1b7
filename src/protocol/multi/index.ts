/** Multi-Paxos with a stable leader (CS 505, DSLabs lab 3). */
export type { AcceptorContext } from './acceptor';
export { acceptorMachine } from './acceptor';
export { MULTI_BUG_LAB, MULTI_WRONG_RULES, type WrongMultiRule, wrongMultiPeer } from './bugLab';
export type { LeaderContext, Proposal, Report } from './leader';
export { leaderMachine } from './leader';
export type { LearnerContext } from './learner';
export { learnerMachine } from './learner';
export type { Message, MessageKind } from './messages';
export { identityOf, isReply, slotsOf } from './messages';
export type { Call } from './routing';
export { multiPeer } from './routing';
export type { MultiServer } from './server';
export type { Preemption, Settings } from './settings';
export { DEFAULT_SETTINGS } from './settings';
export type { MultiRecords, SlotStatus } from './slots';
export { firstNonCleared, isLeading, lastNonEmpty } from './slots';
