import { formatMessageSlots } from '../../cluster/messages';
import { type PhraseOrString, say } from '../../paxos/phrase';
import type { ProtocolLabels } from '../../paxos/protocolLabels';
import type { MessageField } from '../../paxos/viewModels';
import { getPayloadFields } from '../../protocols/presenters';
import { getMessageAccessibleName } from '../../session/selectors/messageLabels';
import type { TracedMessage } from '../../session/selectors/runTrace';
import { formatAddress } from '../../sim/address';
import { type Micros, microsToMs } from '../../sim/time';
import type { MessageFlight } from './arrowGeometry';
import { formatFractionalMs } from './ticks';

const FATE_LABELS: Readonly<Record<Exclude<TracedMessage['fate'], 'underWay'>, string>> = {
  received: 'received',
  dropped: 'dropped',
  lost: 'lost',
  cut: 'lost at a cut link',
  deaf: 'lost: the receiver is deaf',
  crashed: 'lost: the receiver was down',
};

/** For example, "prepare 1.S1, S1 to S3, instance 0", followed by its fate once it has ended. */
export function getArrowAccessibleName(
  message: TracedMessage,
  fate: TracedMessage['fate'],
): PhraseOrString {
  const name = getMessageAccessibleName(message);
  return fate === 'underWay' ? name : say`${name}, ${FATE_LABELS[fate]}`;
}

/** A message's payload and fate. Long slot lists are cut to the slots around `focus`. */
export function getMessageTooltipRows(
  { message: traced, fate, endedAt, heldAt }: MessageFlight,
  labels: ProtocolLabels,
  focus: number,
): MessageField[] {
  const { message, sentAt } = traced;
  const until =
    fate === 'underWay'
      ? heldAt === null
        ? 'under way'
        : `held since ${formatTime(heldAt)}`
      : FATE_LABELS[fate];
  const took = endedAt !== null && endedAt > sentAt ? ` ${formatTime(endedAt)}` : '';
  return [
    ...getPayloadFields(message, labels, focus),
    ['sent', formatTime(sentAt)],
    ['then', `${until}${took}`],
  ];
}

/** For example, "S1 → S3, instance 0" or "S3 → S2, slots 2 to 4". */
export function describeMessageRoute({ from, to, message }: TracedMessage): string {
  const route = `${formatAddress(from)} → ${formatAddress(to)}`;
  const about = formatMessageSlots(message);
  return about ? `${route}, ${about}` : route;
}

const formatTime = (time: Micros): string =>
  `${formatFractionalMs(Math.round(microsToMs(time) * 10) / 10)} ms`;
