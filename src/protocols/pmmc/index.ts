/**
 * Paxos Made Moderately Complex (van Renesse and Altinbuken, 2015), in which each role is a
 * separate process.
 */
export { acceptorMachine } from './acceptor.ts';
export { createPmmcPeerWithBugs, PMMC_BUG_GROUPS, PMMC_BUGS } from './bugs/index.ts';
export { commanderMachine } from './commander.ts';
export { leaderMachine } from './leader.ts';
export { leaseMachine } from './lease.ts';
export type { PmmcMessage, PmmcMessageKind } from './messages.ts';
export {
  getPmmcMessageIdentity,
  getPmmcMessageSlots,
  isPmmcReply,
} from './messages.ts';
export { replicaRole } from './replica.ts';
export type { PmmcActor, PmmcCall } from './router.ts';
export { scoutMachine } from './scout.ts';
export type { PmmcRecords, PmmcServer } from './server.ts';
export { mayReadLocally, servesClients } from './server.ts';
export type { PmmcImprovement, PmmcRoleAssignment, PmmcSettings } from './settings.ts';
