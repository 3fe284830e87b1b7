/**
 * Paxos Made Moderately Complex (van Renesse and Altinbuken, 2015), in which each role is a
 * separate process.
 */
export { acceptorMachine } from './acceptor';
export { createPmmcPeerWithBugs, PMMC_BUG_GROUPS, PMMC_BUGS } from './bugs';
export { commanderMachine } from './commander';
export { leaderMachine } from './leader';
export { leaseMachine } from './lease';
export type { PmmcMessage, PmmcMessageKind } from './messages';
export {
  getPmmcMessageIdentity,
  getPmmcMessageSlots,
  isPmmcReply,
} from './messages';
export { replicaRole } from './replica';
export type { PmmcActor, PmmcCall } from './router';
export { scoutMachine } from './scout';
export type { PmmcRecords, PmmcServer } from './server';
export { mayReadLocally, servesClients } from './server';
export type { PmmcImprovement, PmmcRoleAssignment, PmmcSettings } from './settings';
