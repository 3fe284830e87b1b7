import { type KeyboardEvent, useId, useLayoutEffect, useMemo, useRef, useState } from 'react';
import type { CallView, TimedCall } from '#engine/session/views/linearizabilityView';
import { formatThousands } from '#protocols/shared/ruleText';
import type { Address } from '#simulator/address';
import { formatAddress } from '#simulator/address';
import { microsToMs } from '#simulator/time';
import { useElementSize } from '../../../design-system/useElementSize';
import { getTextWidth } from '../../../diagrams/textWidth';
import { CallBar, HISTORY_AXIS_HEIGHT } from './CallBar';
import { CallBarPatterns } from './CallBarPatterns';
import { FONT_SIZE, layoutHistory } from './historyLayout';
import { LinearizationMarker } from './LinearizationMarker';

export type CallRef = Pick<TimedCall, 'clerk' | 'id'>;

interface CallHistoryDiagramProps {
  /** Sorted by start time. */
  readonly calls: readonly CallView[];
  /** One per client. */
  readonly lanes: readonly Address[];
  readonly highlighted: CallRef | null;
  onSelect(call: CallRef): void;
  /** Called with null when the hover ends. */
  onHover(call: CallRef | null): void;
  /** Formats a client's name. */
  nameOf?(clerk: Address): string;
  /** Null if the times are positions in a file. */
  readonly unit?: 'ms' | null;
  /**
   * Whether a line joins the linearization points. Calls on different keys have no common order.
   */
  readonly connected: boolean;
}

const MIN_LABEL_WIDTH = 30;
const LABEL_GAP = 8;
const LARGE_MIN_WIDTH = 640;
const LARGE_SCALE = 1.3;

/** A lane for each client and a bar for each call, with a marker at its linearization point. */
export function CallHistoryDiagram(props: CallHistoryDiagramProps) {
  const { calls, lanes, highlighted, connected, onSelect, onHover } = props;
  const { nameOf: clientName = formatAddress, unit = 'ms' } = props;
  const [probe, { width: probeWidth }] = useElementSize<HTMLSpanElement>();
  const [containerRef, { width: availableWidth }] = useElementSize<HTMLDivElement>();
  const [active, setActive] = useState<string | null>(null);
  const patterns = useId();
  const scale = (probeWidth / 100 || 1) * (availableWidth >= LARGE_MIN_WIDTH ? LARGE_SCALE : 1);
  const layout = useMemo(() => layoutHistory(calls, lanes, scale), [calls, lanes, scale]);
  const labelWidth =
    scale *
    Math.max(
      MIN_LABEL_WIDTH,
      ...lanes.map((clerk) => FONT_SIZE * getTextWidth(clientName(clerk)) + LABEL_GAP),
    );
  const { bars, laneHeight, ticks, now, width } = layout;
  const top = HISTORY_AXIS_HEIGHT * scale;
  const height = top + lanes.length * laneHeight;
  const focusable = bars.find(({ view }) => keyOf(view) === active) ?? bars.at(-1);
  const shown = bars.find(
    ({ view: { call } }) => call.clerk === highlighted?.clerk && call.id === highlighted.id,
  );
  const stuck = bars.find(({ view }) => view.stuck);
  const pointY = (lane: number) => top + lane * laneHeight + 25 * scale;
  const linearizationPath = bars
    .filter(({ point }) => point !== null)
    .sort((a, b) => (a.view.number ?? 0) - (b.view.number ?? 0))
    .map(({ point, lane }) => `${point},${pointY(lane)}`);

  const orderHint = stuck ? HINT_STUCK : HINT;
  const hint = `${linearizationPath.length > 0 ? `${orderHint} ` : ''}Times are not to scale.`;

  // Scroll to the call that cannot be linearized, or else to the present.
  const scroller = useRef<HTMLDivElement>(null);
  const target = stuck ? (stuck.from + stuck.to + availableWidth - labelWidth) / 2 : width;
  useLayoutEffect(() => {
    const { current } = scroller;
    current?.scrollTo?.({ left: target - current.clientWidth });
  }, [target]);

  function onKeyDown(event: KeyboardEvent<SVGSVGElement>) {
    const at = bars.findIndex(({ view }) => view === focusable?.view);
    const next = bars[getKeyTargetIndex(event.key, at, bars.length)];
    const here = bars[at];
    if (next) {
      setActive(keyOf(next.view));
      event.currentTarget.querySelector<SVGElement>(`[data-call="${keyOf(next.view)}"]`)?.focus();
    } else if (event.key === 'Enter' && here) onSelect(here.view.call);
    else return;
    event.preventDefault();
    event.stopPropagation();
  }

  return (
    <>
      <span ref={probe} className="call-history-probe" aria-hidden="true" />
      <div
        ref={containerRef}
        className="call-history-diagram"
        style={{ fontSize: `${12 * scale}px` }}
      >
        <svg className="call-history-names" width={labelWidth} height={height} aria-hidden="true">
          <text className="call-history-unit" y={11 * scale}>
            {unit}
          </text>
          {lanes.map((clerk, lane) => (
            <text key={clerk} y={top + lane * laneHeight + 15 * scale}>
              {clientName(clerk)}
            </text>
          ))}
        </svg>
        <div ref={scroller} className="call-history-scroller">
          {/* biome-ignore lint/a11y/useSemanticElements: SVG has no semantic group element */}
          <svg
            className="call-history-calls"
            width={width}
            height={height}
            role="group"
            aria-label="Client calls in the order in which they started"
            onKeyDown={onKeyDown}
          >
            <CallBarPatterns id={patterns} scale={scale} />
            <g className="call-history-ticks">
              {ticks.map(({ x, at }) => (
                <text key={x} x={x} y={11 * scale}>
                  {unit === null
                    ? formatThousands(at)
                    : formatThousands(Math.floor(microsToMs(at)))}
                </text>
              ))}
              {lanes.map((clerk, lane) => {
                const y = top + lane * laneHeight + 11 * scale;
                return <line key={clerk} x2={now} y1={y} y2={y} />;
              })}
            </g>
            {bars.map((bar) => (
              <CallBar
                key={keyOf(bar.view)}
                bar={bar}
                id={keyOf(bar.view)}
                laneHeight={laneHeight}
                scale={scale}
                patternIdPrefix={patterns}
                highlighted={bar === shown}
                focusable={bar === focusable}
                onSelect={() => onSelect(bar.view.call)}
                onHover={(on) => onHover(on ? bar.view.call : null)}
              />
            ))}
            {connected && (
              <polyline className="call-history-order" points={linearizationPath.join(' ')} />
            )}
            {bars.map(({ view, point, lane }) =>
              point === null || view.number === null ? null : (
                <LinearizationMarker
                  key={keyOf(view)}
                  number={view.number}
                  x={point}
                  y={pointY(lane)}
                  scale={scale}
                  highlighted={view === shown?.view}
                />
              ),
            )}
            <line className="call-history-now" x1={now} x2={now} y2={height} />
          </svg>
        </div>
      </div>
      <p className="call-history-description">{shown ? shown.view.description : hint}</p>
    </>
  );
}

const HINT_STUCK = 'The numbers give a valid order of the calls that returned before it.';
const HINT = 'The numbers give one order that explains the results.';

const keyOf = ({ call: { clerk, id } }: CallView) => `${clerk}-${id}`;

function getKeyTargetIndex(key: string, at: number, count: number): number {
  switch (key) {
    case 'ArrowRight':
    case 'ArrowDown':
      return Math.min(count - 1, at + 1);
    case 'ArrowLeft':
    case 'ArrowUp':
      return Math.max(0, at - 1);
    case 'Home':
      return 0;
    case 'End':
      return count - 1;
    default:
      return -1;
  }
}
