import type { Size } from '../../lib/geometry';
import { useSession } from '../../page/hooks/useSession';
import { usePhraseFormatter, useProtocolTerms } from '../../page/hooks/useVocabulary';
import { getMessageTitle } from '../../session/selectors/messageLabels';
import type { MessageFlight } from './arrowGeometry';
import { describeMessageRoute, getMessageTooltipRows } from './messageDescription';
import type { TooltipAnchor, TooltipHandlers } from './useMessageTooltip';

interface MessageTooltipProps {
  readonly position: TooltipAnchor;
  readonly flight: MessageFlight;
  readonly size: Size;
  readonly handlers: TooltipHandlers;
}

const POINTER_OFFSET = 14;
/** The tooltip prefers the right side, because the message's causes are on the left. */
const MIN_WIDTH_ON_RIGHT = 210;

/** A message's content and fate. Stays open while the pointer is over it. */
export function MessageTooltip({
  position: { x, y },
  flight,
  size,
  handlers,
}: MessageTooltipProps) {
  const { message, fate } = flight;
  const focus = useSession((state) => state.focus);
  const terms = useProtocolTerms();
  const text = usePhraseFormatter();
  const across =
    x > size.width - MIN_WIDTH_ON_RIGHT
      ? { right: size.width - x + POINTER_OFFSET }
      : { left: x + POINTER_OFFSET };
  const down =
    y > size.height / 2
      ? { bottom: size.height - y + POINTER_OFFSET }
      : { top: y + POINTER_OFFSET };
  return (
    <div
      className="tl-tip"
      style={{ ...across, ...down }}
      onPointerEnter={handlers.cancelHide}
      onPointerLeave={handlers.hideAfterDelay}
    >
      <p className="tl-tip-title mono">{text(getMessageTitle(message.message))}</p>
      <p>{describeMessageRoute(message)}</p>
      <dl>
        {getMessageTooltipRows(flight, terms, focus).map(([name, value]) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>{value}</dd>
          </div>
        ))}
      </dl>
      {fate === 'underWay' && (
        <p className="tl-tip-help">Click drops it. Shift+click selects it.</p>
      )}
    </div>
  );
}
