import type { TracedMessage } from '#engine/history/runTrace';
import type { ClusterMessage } from '#protocols/api/world';
import { getMessageBallot } from '#protocols/registry/messages';
import { getPayloadFields } from '#protocols/registry/presenters';
import { formatBallot } from '#protocols/shared/ballot';
import type { ProtocolLabels } from '#protocols/shared/protocolLabels';
import type { MessageField } from '#protocols/shared/viewModels';

/**
 * Returns a message's ballot and payload as name and value pairs. A long map of slots is cut down
 * to the slots around `currentSlot`.
 */
export function getMessageFields(
  message: ClusterMessage,
  terms: ProtocolLabels,
  currentSlot = 0,
): readonly MessageField[] {
  const ballot = getMessageBallot(message);
  const payload = getPayloadFields(message, terms, currentSlot);
  return ballot ? [['ballot', formatBallot(ballot)], ...payload] : payload;
}

const FATE_LABELS: Readonly<Record<TracedMessage['fate'], string>> = {
  underWay: 'in flight',
  received: 'received',
  dropped: 'dropped',
  crashed: 'lost: receiver down',
  lost: 'lost in transit',
  cut: 'lost: link cut',
  deaf: 'lost: receiver deaf',
};

export function describeFate(fate: TracedMessage['fate'] | null, held: boolean): string {
  if (fate === null) return 'not sent yet';
  return fate === 'underWay' && held ? 'held' : FATE_LABELS[fate];
}
