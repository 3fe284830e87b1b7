import { getMessageSlots, isMessageAboutSlot } from '../../cluster/messages';
import { describeMessage } from '../../protocols/presenters';
import type { Highlight } from '../../session/selectors/highlight';
import type { TracedMessage } from '../../session/selectors/runTrace';

/** `lit` is a highlighted message, and `cause` one that led to it. */
export type MessageEmphasis = 'lit' | 'cause' | 'plain' | 'quiet' | 'dim';

export interface EmphasisContext {
  readonly hover: Highlight;
  readonly selection: Highlight;
  /** The focused slot. */
  readonly focus: number;
}

/** Hover takes priority over selection. Without either, the focused slot's messages stand out. */
export function getMessageEmphasis(
  { id, message }: TracedMessage,
  { hover, selection, focus }: EmphasisContext,
): MessageEmphasis {
  const highlight = hasHighlights(hover) ? hover : selection;
  const { messages, causes, instances } = highlight;
  if (messages.has(id)) return 'lit';
  if (causes.has(id)) return 'cause';
  if (messages.size > 0) return 'dim';
  if (instances.size > 0) return concernsAnySlot(message, instances) ? 'plain' : 'dim';
  // Clerk requests and replies have no slot and are always shown normally.
  return getMessageSlots(message) === null || isMessageAboutSlot(message, focus)
    ? 'plain'
    : 'quiet';
}

type Message = TracedMessage['message'];

export const concernsAnySlot = (message: Message, slots: Iterable<number>): boolean =>
  describeMessage(message).coversAllSlots ||
  [...slots].some((slot) => isMessageAboutSlot(message, slot));

const hasHighlights = ({ messages, instances }: Highlight): boolean =>
  messages.size > 0 || instances.size > 0;

export const shouldDimOthers = ({ hover, selection }: EmphasisContext): boolean =>
  hasHighlights(hover) || hasHighlights(selection);
