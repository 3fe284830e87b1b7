import type { MessageCategory } from './viewModels';

/** For the message kinds named in “Paxos Made Moderately Complex”, which Multi-Paxos uses too. */
export const LEADER_MESSAGE_ICONS: Readonly<Record<string, MessageCategory>> = {
  p1a: 'prepare',
  p1b: 'promise',
  p2a: 'accept',
  p2b: 'accepted',
  decision: 'decided',
};
