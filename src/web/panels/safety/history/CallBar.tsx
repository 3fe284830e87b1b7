import { BAR_THICKNESS, type HistoryGeometry } from './historyGeometry.ts';
import type { CallBarLayout } from './historyLayout.ts';

interface CallBarProps {
  readonly bar: CallBarLayout;
  readonly id: string;
  readonly geometry: HistoryGeometry;
  readonly patternIdPrefix: string;
  readonly highlighted: boolean;
  readonly focusable: boolean;
  onSelect(): void;
  onHover(on: boolean): void;
}

/**
 * Draws one client call as a bar in the linearizability diagram. A put is filled, an append is
 * hatched, and a get is hollow and rounded. A call that has not returned fades out.
 */
export function CallBar(props: CallBarProps) {
  const { bar, id, geometry, patternIdPrefix, highlighted, focusable, onSelect, onHover } = props;
  const { view, open } = bar;
  const { op } = view.call;
  const { x, y, width, height } = geometry.placeBar(bar);
  const box = { x, y, width, height, rx: op === 'get' ? BAR_THICKNESS / 2 : 2 };
  const fadeMask = open ? { mask: `url(#${patternIdPrefix}-open)` } : {};
  return (
    // biome-ignore lint/a11y/useSemanticElements: SVG has no button element
    <g
      className="call-history-call"
      data-op={op}
      data-call={id}
      data-lit={highlighted || undefined}
      data-open={open || undefined}
      data-stuck={view.stuck || undefined}
      role="button"
      aria-label={view.description}
      tabIndex={focusable ? 0 : -1}
      onClick={onSelect}
      onKeyDown={() => {}}
      onPointerEnter={() => onHover(true)}
      onPointerLeave={() => onHover(false)}
      onFocus={() => onHover(true)}
      onBlur={() => onHover(false)}
    >
      <g {...fadeMask}>
        <rect className="call-history-bar" {...box} />
        {op === 'append' && <rect {...box} fill={`url(#${patternIdPrefix}-append)`} />}
        {view.stuck && <rect {...box} fill={`url(#${patternIdPrefix}-stuck)`} />}
      </g>
      {view.stuck && (
        <rect
          className="call-history-stuck"
          x={x - 3}
          y={y - 3}
          width={width + 6}
          height={height + 6}
          rx={box.rx + 3}
        />
      )}
      {geometry.placeLabel(bar).map(({ text, ...start }) => (
        <text key={start.y} {...start}>
          {text}
        </text>
      ))}
    </g>
  );
}
