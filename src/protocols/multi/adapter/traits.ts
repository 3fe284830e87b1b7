import type { ProtocolTraits } from '../../../cluster/protocol';
import { MULTI_MESSAGE_KINDS } from '../messages';

export const multiTraits: ProtocolTraits = {
  name: 'multi',
  label: 'Multi-Paxos, a leader',
  isPerInstance: false,
  hasLeader: true,
  hasSeparateRoles: false,
  preemptions: ['wait', 'backoff', 'retry', 'pre-vote'],
  first: 1,
  calls: ['propose'],
  messageKinds: MULTI_MESSAGE_KINDS,
  phaseMessageKinds: { promised: ['p1a', 'p1b'], voted: ['p2a', 'p2b'] },
  appendAnswer: 'value',
  firstLesson: 'multi/stable-leader',
  newRunSettings: {},
};
