/** The MIT lab's library: one Paxos per instance. */
export type { Registers } from './acceptor';
export { acceptorMachine } from './acceptor';
export type { BasicWrongRule } from './bugLab';
export { BASIC_BUG_LAB, BASIC_WRONG_RULES, paxosPeerOf } from './bugLab';
export { learnerMachine } from './learner';
export type { Envelope, Letter, Message, MessageKind, Vote } from './messages';
export { identityOf, isReply, MESSAGE_KINDS } from './messages';
export type { Instance, Peer, Status } from './peer';
export { instanceOf, ownDone, statusOf } from './peer';
export type { Announcement, Campaign, PromiseReceived, RejectReceived } from './proposer';
export { proposerMachine } from './proposer';
export type { Call } from './routing';
export { DEFAULT_RETRY_MS, paxosPeer } from './routing';
export { DEFAULT_SETTINGS, type Settings } from './settings';
