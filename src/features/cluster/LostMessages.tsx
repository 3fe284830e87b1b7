import { getMessageCategory } from '../../cluster/messages';
import { useActions, useSession } from '../../page/hooks/useSession';
import { getMessageSlot, isHeartbeat } from '../../session/selectors/messageLabels';
import { MessageIcon } from '../../ui/MessageIcon';
import { formatBallotLabel } from '../../ui/messageLabel';
import { CrossMark } from './CrossMark';
import { type DropFrame, getDropFrame, getRecentDrops } from './droppedMessages';
import { formatSvgPoint, getPointOnCurve } from './geometry/curve';
import type { MessageRoutes } from './geometry/messageRoutes';
import { MessageCaption } from './MessageCaption';
import { useAnimatedElements } from './useAnimatedElements';
import { useMessageOffsets } from './useMessageOffsets';

/** Animates dropped messages: each travels part of its route, turns into a ✕ and fades. */
export function LostMessages({ ways }: { ways: MessageRoutes }) {
  const record = useActions('record');
  const world = useSession((state) => state.snapshot.world);
  const eventIndex = useSession((state) => state.eventIndex);
  const messages = useSession(({ trace }) => trace.messages);
  const focus = useSession((state) => state.focus);
  const heartbeats = useSession(({ preferences }) => preferences.heartbeats);
  const offsetOf = useMessageOffsets();
  const losses = getRecentDrops(eventIndex, world, { ...record, messages })
    .filter(({ wire: envelope }) => heartbeats === 'full' || !isHeartbeat(envelope.message))
    .map((lost) => ({
      lost,
      id: lost.wire.id,
      route: ways.between(lost.wire.from, lost.wire.to),
      offset: offsetOf(lost.wire),
    }));

  const moving = useAnimatedElements((now, element) => {
    for (const { lost, id, route, offset } of losses) {
      const frame = getDropFrame(lost, now);
      const transform =
        frame &&
        `translate(${formatSvgPoint(getPointOnCurve(route.curve, frame.progress + offset.shift))})`;
      applyFrame(element(`${id}`), frame, transform);
    }
  });

  return losses.map(({ lost: { wire: envelope }, id, route, offset }) => (
    <g
      key={id}
      ref={moving.register(`${id}`)}
      className={(getMessageSlot(envelope.message) ?? focus) === focus ? 'loss' : 'loss is-faint'}
      aria-hidden
    >
      <MessageCaption
        message={envelope.message}
        text={formatBallotLabel(envelope.message, focus)}
        size={ways.textSize}
        place={route.labels[offset.flipped ? 1 : 0]}
        faint={false}
      />
      <g className="message-mark">
        <MessageIcon sign={getMessageCategory(envelope.message)} size={ways.iconSize} />
      </g>
      <CrossMark size={ways.iconSize} />
    </g>
  ));
}

function applyFrame(
  element: SVGGElement | undefined,
  frame: DropFrame | null,
  transform: string | null,
): void {
  if (!element) return;
  element.style.visibility = frame ? 'visible' : 'hidden';
  if (!frame || !transform) return;
  element.setAttribute('transform', transform);
  element.dataset.lost = String(frame.crossOpacity > 0);
  element.style.setProperty(
    '--strength',
    frame.crossOpacity > 0 ? frame.crossOpacity.toFixed(2) : '1',
  );
}
