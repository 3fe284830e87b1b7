import type { CallBarLayout } from './historyLayout';

/** Sizes are in pixels at scale 1. */
export const HISTORY_AXIS_HEIGHT = 16;
const BAR_HEIGHT = 22;

interface CallBarProps {
  readonly bar: CallBarLayout;
  readonly id: string;
  readonly laneHeight: number;
  readonly scale: number;
  readonly patternIdPrefix: string;
  readonly highlighted: boolean;
  readonly focusable: boolean;
  onSelect(): void;
  onHover(on: boolean): void;
}

/**
 * A put is filled, an append hatched, and a get hollow and rounded. A call that has not returned
 * fades out.
 */
export function CallBar(props: CallBarProps) {
  const { bar, id, laneHeight, scale, patternIdPrefix, highlighted, focusable, onSelect, onHover } =
    props;
  const { view, lane, from, to, open } = bar;
  const { op } = view.call;
  const y = HISTORY_AXIS_HEIGHT * scale + lane * laneHeight;
  const [width, height] = [to - from, BAR_HEIGHT * scale];
  const box = { x: from, y, width, height, rx: (op === 'get' ? 11 : 2) * scale };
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
          x={from - 3}
          y={y - 3}
          width={width + 6}
          height={height + 6}
          rx={box.rx + 3}
        />
      )}
      <text x={from + 8 * scale} y={y + 15 * scale}>
        {view.label}
      </text>
    </g>
  );
}
