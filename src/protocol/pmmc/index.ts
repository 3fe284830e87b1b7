/** Paxos Made Moderately Complex (van Renesse and Altinbuken, 2015): a role is a process of its own. */
export { acceptorMachine } from './acceptor';
export { PMMC_BUG_LAB, PMMC_WRONG_RULES, wrongPmmcPeer } from './bugLab';
export { commanderMachine } from './commander';
export { leaderMachine } from './leader';
export { leaseMachine } from './lease';
export type { Message, MessageKind } from './messages';
export { identityOf, isReply, MESSAGE_KINDS, slotsOf } from './messages';
export { replicaMachine } from './replica';
export type { Call, PmmcActor } from './routing';
export { pmmcPeer } from './routing';
export { scoutMachine } from './scout';
export type { PmmcRecords, PmmcServer } from './server';
export { mayReadLocally, servesClients } from './server';
export type { Improvement, Roles, Settings } from './settings';
export { DEFAULT_SETTINGS } from './settings';
