/** Basic Paxos as in the MIT lab's library: one Paxos per instance. */

export { acceptorRole } from './acceptor';
export type { AcceptorRegisters } from './acceptorRules';
export type { BasicBug } from './bugs';
export { BASIC_BUG_GROUPS, BASIC_BUGS, createBasicPeer } from './bugs';
export { learnerRole } from './learner';
export type {
  BasicMessage,
  BasicMessageHeader,
  BasicMessageKind,
  BasicRoleMessage,
  Vote,
} from './messages';
export { getBasicMessageIdentity, isBasicReply } from './messages';
export type { PaxosInstance, Peer } from './peer';
export { getOwnDone } from './peer';
export { proposerRole } from './proposer';
export type {
  Announcement,
  PromiseReceived,
  ProposerContext,
  RejectReceived,
} from './proposerRules';
export type { BasicCall } from './router';
export type { BasicSettings } from './settings';
