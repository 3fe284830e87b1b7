import { isHeartbeat, positionOfMessage, signOf } from '../../store/reading/words';
import { MessageMark } from '../common/MessageMark';
import { messageLabel } from '../common/messageLabel';
import { useSession, useVerbs } from '../common/useSession';
import { BallotText } from './BallotText';
import { CrossMark } from './CrossMark';
import { type LossPicture, lossesBefore, pictureOf } from './droppedMessages';
import { at, pointAt } from './geometry/curve';
import type { Ways } from './geometry/ways';
import { useMoving } from './useMoving';
import { useOffsets } from './useOffsets';

/** Messages that will not arrive: each goes some of its way, becomes a ✕ and fades. */
export function Losses({ ways }: { ways: Ways }) {
  const record = useVerbs('record');
  const world = useSession((state) => state.moment.world);
  const depth = useSession((state) => state.depth);
  const messages = useSession(({ trace }) => trace.messages);
  const focus = useSession((state) => state.focus);
  const heartbeats = useSession(({ preferences }) => preferences.heartbeats);
  const offsetOf = useOffsets();
  const losses = lossesBefore(depth, world, { ...record, messages })
    .filter(({ wire }) => heartbeats === 'full' || !isHeartbeat(wire.message))
    .map((lost) => ({
      lost,
      id: lost.wire.id,
      way: ways.between(lost.wire.from, lost.wire.to),
      offset: offsetOf(lost.wire),
    }));

  const moving = useMoving((now, element) => {
    for (const { lost, id, way, offset } of losses) {
      const picture = pictureOf(lost, now);
      const place = picture && `translate(${at(pointAt(way.curve, picture.place + offset.shift))})`;
      show(element(`${id}`), picture, place);
    }
  });

  return losses.map(({ lost: { wire }, id, way, offset }) => (
    <g
      key={id}
      ref={moving.register(`${id}`)}
      className={(positionOfMessage(wire.message) ?? focus) === focus ? 'loss' : 'loss is-faint'}
      aria-hidden
    >
      <BallotText
        message={wire.message}
        text={messageLabel(wire.message, focus)}
        size={ways.textSize}
        place={way.labels[offset.flipped ? 1 : 0]}
        faint={false}
      />
      <g className="message-mark">
        <MessageMark sign={signOf(wire.message)} size={ways.markSize} />
      </g>
      <CrossMark size={ways.markSize} />
    </g>
  ));
}

function show(
  element: SVGGElement | undefined,
  picture: LossPicture | null,
  place: string | null,
): void {
  if (!element) return;
  element.style.visibility = picture ? 'visible' : 'hidden';
  if (!picture || !place) return;
  element.setAttribute('transform', place);
  element.dataset.lost = String(picture.cross > 0);
  element.style.setProperty('--strength', picture.cross > 0 ? picture.cross.toFixed(2) : '1');
}
