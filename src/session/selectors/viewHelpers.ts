/** Re-exports the formatting helpers that views may import. */

export { getQuorumSizeAt } from '../../cluster/members';
export {
  getMessageCategory,
  getMessageSlots,
  isMessageAboutSlot,
  isRejection,
} from '../../cluster/messages';
export type { MessageCategory } from '../../cluster/protocol';
export { formatBallot } from '../../paxos/ballot';
export { renderPhrase, say, toPhrase } from '../../paxos/phrase';
export { formatList, formatThousands } from '../../paxos/ruleText';
export { CLERK_ADDRESS_BASE, formatAddress } from '../../sim/address';
export { microsToMs, msToMicros } from '../../sim/time';
export { findServer } from '../../sim/world';

export {
  formatMessageSlots,
  getMessageAccessibleName,
  getMessageSlot,
  getMessageTag,
  getMessageTitle,
  isHeartbeat,
} from './messageLabels';
export { formatShortEntry, getLogEntryLabel } from './valueLabels';
