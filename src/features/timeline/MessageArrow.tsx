import { memo, useRef } from 'react';
import { getMessageCategory } from '../../cluster/messages';
import { MessageText } from '../../page/components/MessageText';
import { useRenderClock } from '../../page/hooks/useSession';
import { renderPhrase } from '../../paxos/phrase';
import type { VocabularyName } from '../../paxos/vocabulary';
import type { TracedMessage } from '../../session/selectors/runTrace';
import type { Micros } from '../../sim/time';
import { ArrowHead } from './ArrowHead';
import {
  type ArrowShape,
  getArrowEndTime,
  getArrowShape,
  type MessageFlight,
  pointsToSvgPath,
  roundToHundredths,
} from './arrowGeometry';
import { LABEL_FONT_SIZE } from './arrowLabelText';
import { ClockEffect } from './ClockEffect';
import type { LaneLayout } from './lanes';
import { getArrowAccessibleName } from './messageDescription';
import type { MessageEmphasis } from './messageEmphasis';
import type { TimeScale } from './timeScale';

interface MessageArrowProps {
  readonly message: TracedMessage;
  readonly fate: TracedMessage['fate'];
  /** For the accessible name. */
  readonly vocabulary: VocabularyName;
  readonly arrivesAt: Micros;
  readonly heldAt: Micros | null;
  readonly scale: TimeScale;
  readonly lanes: LaneLayout;
  readonly tone: MessageEmphasis;
  /** Drawn faintly, unless it is hovered or selected. */
  readonly isFaint: boolean;
  readonly label: string;
  /** Relative to the arrowhead; null if there is no room for the label. */
  readonly labelX: number | null;
  readonly labelY: number;
  /** Only this message is reachable with Tab. */
  readonly isTabStop: boolean;
}

/**
 * An arrow from a message's send to its end. While in flight it grows with the clock, without
 * re-rendering.
 */
export const MessageArrow = memo(function MessageArrow(props: MessageArrowProps) {
  const { message, fate, arrivesAt, heldAt, scale, lanes, tone, isFaint } = props;
  const { label, labelX, labelY, isTabStop, vocabulary } = props;
  const clock = useRenderClock();
  const group = useRef<SVGGElement>(null);
  const flight: MessageFlight = {
    message,
    fate,
    arrivesAt,
    heldAt,
    endedAt: fate === 'underWay' ? null : message.endedAt,
  };
  const arrow = getArrowShape(flight, clock.now(), scale, lanes);
  const kind = getMessageCategory(message.message);

  const draw = (now: Micros) => {
    const moved = getArrowShape(flight, now, scale, lanes);
    const d = pointsToSvgPath(moved.points);
    for (const path of group.current?.querySelectorAll('path.tl-way') ?? [])
      path.setAttribute('d', d);
    for (const part of group.current?.querySelectorAll('.tl-at-head') ?? [])
      part.setAttribute('transform', getHeadTransform(moved));
    group.current?.querySelector('.tl-message')?.setAttribute('data-sign', moved.headKind);
  };

  const d = pointsToSvgPath(arrow.points);
  const isGrowing = clock.now() < getArrowEndTime(flight, lanes);
  return (
    <g ref={group} className={`tl-${tone}`}>
      {/* biome-ignore lint/a11y/useSemanticElements: SVG has no button element */}
      <g
        className="tl-message"
        data-message={message.id}
        data-kind={kind}
        data-fate={fate}
        data-sign={arrow.headKind}
        data-faint={isFaint || undefined}
        role="button"
        tabIndex={isTabStop ? 0 : -1}
        aria-label={renderPhrase(getArrowAccessibleName(message, fate), vocabulary)}
      >
        <path className="tl-way tl-hit" d={d} />
        {(tone === 'lit' || isTabStop) && <path className="tl-way tl-halo" d={d} />}
        <path className="tl-way tl-line" data-held={heldAt !== null || undefined} d={d} />
        <g className="tl-at-head" transform={getHeadTransform(arrow)}>
          <ArrowHead
            kind={kind}
            size={lanes.iconSize}
            textScale={lanes.textScale}
            fate={fate}
            isHeld={heldAt !== null}
            isTabStop={isTabStop}
          />
        </g>
      </g>
      {/* Outside the button, so that the button's centre stays on the line. */}
      {labelX !== null && (
        <g
          className={isGrowing ? 'tl-at-head' : undefined}
          transform={isGrowing ? getHeadTransform(arrow) : undefined}
        >
          <g data-left={fate === 'underWay' ? undefined : roundToHundredths(arrow.head.x + labelX)}>
            <MessageText
              message={message.message}
              text={label}
              size={LABEL_FONT_SIZE * lanes.textScale}
              className="tl-label"
              {...getLabelPosition(arrow, isGrowing, labelX, labelY)}
            />
          </g>
        </g>
      )}
      {isGrowing && <ClockEffect draw={draw} />}
    </g>
  );
});

const getHeadTransform = ({ head }: ArrowShape): string =>
  `translate(${roundToHundredths(head.x)} ${roundToHundredths(head.y)})`;

/**
 * Relative to the head while it moves, otherwise absolute, because elements without a transform
 * render faster.
 */
function getLabelPosition(arrow: ArrowShape, isGrowing: boolean, x: number, y: number) {
  if (isGrowing) return { x, y };
  return { x: roundToHundredths(arrow.head.x + x), y: roundToHundredths(arrow.head.y + y) };
}
