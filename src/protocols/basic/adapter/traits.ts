import type { ProtocolTraits } from '../../../cluster/protocol';
import { BASIC_MESSAGE_KINDS } from '../messages';

export const basicTraits: ProtocolTraits = {
  name: 'basic',
  label: 'One Paxos per instance',
  isPerInstance: true,
  hasLeader: false,
  hasSeparateRoles: false,
  preemptions: [],
  first: 0,
  calls: ['start', 'done'],
  messageKinds: BASIC_MESSAGE_KINDS,
  phaseMessageKinds: { promised: ['prepare', 'promise'], voted: ['accept', 'accepted'] },
  appendAnswer: 'nothing',
  firstLesson: 'opening',
  newRunSettings: { announce: 'until-answered', tellDone: 'all' },
};
