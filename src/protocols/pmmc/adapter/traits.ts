import type { ProtocolTraits } from '../../../cluster/protocol';
import { PMMC_MESSAGE_KINDS } from '../messages';

export const pmmcTraits: ProtocolTraits = {
  name: 'pmmc',
  label: 'PMMC, roles apart',
  isPerInstance: false,
  hasLeader: true,
  hasSeparateRoles: true,
  preemptions: ['wait', 'backoff', 'retry'],
  first: 1,
  calls: ['propose', 'reconfigure'],
  messageKinds: PMMC_MESSAGE_KINDS,
  phaseMessageKinds: { promised: ['p1a', 'p1b'], voted: ['p2a', 'p2b'] },
  appendAnswer: 'value',
  firstLesson: 'pmmc/roles',
  newRunSettings: {},
};
