/** Multi-Paxos with a stable leader (CS 505, DSLabs lab 3). */

export { acceptorRole } from './acceptor.ts';
export type { AcceptorContext } from './acceptorRules.ts';
export {
  createMultiPeerWithBugs,
  MULTI_BUG_GROUPS,
  MULTI_BUGS,
  type MultiBug,
} from './bugs/index.ts';
export { leaderMachine } from './leader.ts';
export type { LeaderContext, LeaderProposal, PromiseReport } from './leaderTypes.ts';
export { learnerRole } from './learner.ts';
export type { LearnerContext } from './learnerRules.ts';
export type { MultiMessage, MultiMessageKind } from './messages.ts';
export { getMultiMessageIdentity, getMultiMessageSlots, isMultiReply } from './messages.ts';
export type { MultiCall } from './router.ts';
export { createMultiPeer } from './router.ts';
export type { MultiServer } from './server.ts';
export type { MultiSettings } from './settings.ts';
export type { MultiRecords } from './slots.ts';
export { firstNonCleared, isMultiLeader, lastNonEmpty } from './slots.ts';
