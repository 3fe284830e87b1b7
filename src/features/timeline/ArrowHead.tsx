import { memo } from 'react';
import type { MessageCategory } from '../../paxos/viewModels';
import type { TracedMessage } from '../../session/selectors/runTrace';
import { MessageIcon } from '../../ui/MessageIcon';

interface ArrowHeadProps {
  readonly kind: MessageCategory;
  readonly size: number;
  readonly textScale: number;
  readonly fate: TracedMessage['fate'];
  readonly isHeld: boolean;
  /** Only this message is reachable with Tab. */
  readonly isTabStop: boolean;
}

/**
 * The message's icon, a cross, or a cross at a wall. The parent's `data-sign` selects which is
 * visible.
 */
export const ArrowHead = memo(function ArrowHead(props: ArrowHeadProps) {
  const { kind, size, textScale, fate, isHeld, isTabStop } = props;
  const arm = size * 0.42;
  const isInFlight = fate === 'underWay';
  return (
    <g className="tl-head tl-upright">
      {isTabStop && <circle className="tl-head-ring" r={size * 0.5 + 5} />}
      {isInFlight && <circle className="tl-head-target" r={Math.max(12, size)} />}
      <g className="tl-head-mark">
        <MessageIcon sign={kind} size={size} />
      </g>
      {fate !== 'received' && !isInFlight && (
        <path
          className="tl-head-cross"
          d={`M${-arm} ${-arm}L${arm} ${arm}M${-arm} ${arm}L${arm} ${-arm}`}
        />
      )}
      {fate === 'cut' && <path className="tl-head-wall" d={`M${arm + 4} -8v16`} />}
      {isHeld && (
        <path className="tl-head-pause" d={`M${size * 0.5 + 5} -5v10M${size * 0.5 + 10} -5v10`} />
      )}
      {isInFlight && (
        <g className="tl-head-drop" transform={`scale(${textScale})`}>
          <circle r={9} />
          <path d="M-3.5 -3.5l7 7M-3.5 3.5l7 -7" />
        </g>
      )}
    </g>
  );
});
