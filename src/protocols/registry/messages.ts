import type { MessageTraits } from '#simulator/network';
import type { ClusterMessage, PaxosMessage } from '../api/world.ts';
import type { Ballot } from '../shared/ballot.ts';
import { getKvMessageIdentity } from '../shared/kv/index.ts';
import { formatSlotRange } from '../shared/ruleText.ts';
import type { MessageCategory } from '../shared/viewModels.ts';
import { getProtocolOf } from './protocols.ts';

/** Whether the message is one between servers, rather than a clerk's request or the reply to it. */
export function isPaxosMessage(message: ClusterMessage): message is PaxosMessage {
  return message.kind !== 'request' && message.kind !== 'reply';
}

/** The inclusive slot range of a message; null if it concerns no slot or all slots. */
export function getMessageSlots(
  message: ClusterMessage,
): readonly [first: number, last: number] | null {
  return isPaxosMessage(message) ? getProtocolOf(message).getMessageSlots(message) : null;
}

/**
 * Whether the message concerns this particular slot. It is false for messages that concern no slot
 * or all slots.
 */
export function isMessageAboutSlot(message: ClusterMessage, slot: number): boolean {
  const slots = getMessageSlots(message);
  return slots !== null && slots[0] <= slot && slot <= slots[1];
}

export function getMessageBallot(message: ClusterMessage): Ballot | null {
  return 'ballot' in message ? message.ballot : null;
}

/** Whether the message is a reply. A reply travels back on the connection of its request. */
export function isReplyMessage(message: ClusterMessage): boolean {
  return isPaxosMessage(message)
    ? getProtocolOf(message).isReply(message)
    : message.kind === 'reply';
}

export function getMessageCategory(message: ClusterMessage): MessageCategory {
  return isPaxosMessage(message)
    ? getProtocolOf(message).getMessageCategory(message)
    : message.kind;
}

export const isRejection = (message: ClusterMessage): boolean =>
  getMessageCategory(message) === 'reject';

/**
 * Returns the label "refused" for a rejection whose kind does not already say so, such as a
 * negative P2B. Returns null for any other message.
 */
export const getRejectionLabel = (message: ClusterMessage): string | null =>
  isRejection(message) && message.kind !== 'reject' ? 'refused' : null;

/**
 * Formats the slots of a message, such as "instance 3", "slot 3" or "slots 3 to 5". Returns null if
 * the message concerns no slot or all slots.
 */
export function formatMessageSlots(message: ClusterMessage): string | null {
  if (!isPaxosMessage(message)) return null;
  const protocol = getProtocolOf(message);
  const slots = protocol.getMessageSlots(message);
  if (!slots) return null;
  return slots[0] === slots[1] ? `${protocol.slotName} ${slots[0]}` : formatSlotRange(...slots);
}

export const CLUSTER_MESSAGE_TRAITS: MessageTraits<ClusterMessage> = {
  identityOf: (message) =>
    isPaxosMessage(message)
      ? getProtocolOf(message).identityOf(message)
      : getKvMessageIdentity(message),
  isReply: isReplyMessage,
};
