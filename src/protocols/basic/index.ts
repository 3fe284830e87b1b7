/** Basic Paxos as in the MIT lab's library: one Paxos per instance. */

export { acceptorMachine } from './acceptor';
export type { AcceptorRegisters } from './acceptorRules';
export type { BasicBug } from './bugs';
export { BASIC_BUG_GROUPS, BASIC_BUGS, createBasicPeer } from './bugs';
export { learnerMachine } from './learner';
export type {
  BasicMessage,
  BasicMessageHeader,
  BasicMessageKind,
  BasicRoleMessage,
  Vote,
} from './messages';
export { BASIC_MESSAGE_KINDS, getBasicMessageIdentity, isBasicReply } from './messages';
export type { PaxosInstance, Peer } from './peer';
export { getInstanceStatus, getOrCreateInstance, getOwnDone } from './peer';
export { proposerMachine } from './proposer';
export type {
  Announcement,
  PromiseReceived,
  ProposerContext,
  RejectReceived,
} from './proposerRules';
export type { BasicCall } from './router';
export { DEFAULT_RETRY_MS, defaultPeer } from './router';
export { type BasicSettings, DEFAULT_BASIC_SETTINGS } from './settings';
