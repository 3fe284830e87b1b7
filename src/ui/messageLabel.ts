import { getMessageSlots } from '../cluster/messages';
import type { ClusterMessage } from '../cluster/world';
import type { Value } from '../paxos/value';
import type { Snapshot } from '../scenario/run';
import { getMessageTag, sharesBallotAcrossSlots } from '../session/selectors/messageLabels';
import { getSingleCarriedValue } from '../session/selectors/presentationViews';
import { getProtocol } from '../session/selectors/protocolLabels';
import { formatValueLabel } from '../session/selectors/valueBadges';

/**
 * The text beside a message's icon: its ballot, plus its slot if one ballot covers all slots
 * ("1.S1#2"). Next to a value badge, it is only the ballot in the focused slot and only the slot
 * elsewhere.
 */
export function formatBallotLabel(message: ClusterMessage, focus: number): string {
  const ballot = getMessageTag(message);
  const slots = sharesBallotAcrossSlots(message) ? getMessageSlots(message) : null;
  if (!slots) return ballot;
  const [first, last] = slots;
  const slotLabel = `#${first}${last > first ? `–${last}` : ''}`;
  if (getSingleCarriedValue(message) === null) return `${ballot}${slotLabel}`;
  return first === focus ? ballot : slotLabel;
}

/** The number of characters to reserve for a label. A leader's messages add their slot. */
export const getMaxLabelLength = (protocol: Snapshot['protocol']): number =>
  getProtocol(protocol).hasLeader ? 7 : 5;

export const CHAR_WIDTH_EM = 0.6;
export const BADGE_PADDING_EM = 0.35;
const BADGE_GAP_EM = 0.35;

const MAX_VALUE_LENGTH = 6;

export function truncateValue(value: Value): string {
  const text = formatValueLabel(value);
  return text.length > MAX_VALUE_LENGTH ? `${text.slice(0, MAX_VALUE_LENGTH - 1)}…` : text;
}

/** The width of the value badge and the text together. */
export const getLabelWidthEm = (message: ClusterMessage, text: string): number =>
  getBadgeWidthEm(message) + text.length * CHAR_WIDTH_EM;

/** Includes the gap after the badge. 0 if the message carries no value. */
export function getBadgeWidthEm(message: ClusterMessage): number {
  const value = getSingleCarriedValue(message);
  return value === null
    ? 0
    : truncateValue(value).length * CHAR_WIDTH_EM + 2 * BADGE_PADDING_EM + BADGE_GAP_EM;
}
