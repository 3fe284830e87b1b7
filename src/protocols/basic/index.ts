/** Basic Paxos as in the MIT lab's library: one Paxos per instance. */

export { acceptorRole } from './acceptor.ts';
export type { AcceptorRegisters } from './acceptorRules.ts';
export type { BasicBug } from './bugs/index.ts';
export { BASIC_BUG_GROUPS, BASIC_BUGS, createBasicPeer } from './bugs/index.ts';
export { learnerRole } from './learner.ts';
export type {
  BasicMessage,
  BasicMessageHeader,
  BasicMessageKind,
  BasicRoleMessage,
  Vote,
} from './messages.ts';
export { getBasicMessageIdentity, isBasicReply } from './messages.ts';
export type { PaxosInstance, Peer } from './peer.ts';
export { getOwnDone } from './peer.ts';
export { proposerRole } from './proposer.ts';
export type {
  Announcement,
  PromiseReceived,
  ProposerContext,
  RejectReceived,
} from './proposerRules.ts';
export type { BasicCall } from './router.ts';
export type { BasicSettings } from './settings.ts';
