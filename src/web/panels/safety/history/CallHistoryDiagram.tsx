import { max } from 'd3-array';
import { type KeyboardEvent, useId, useLayoutEffect, useMemo, useState } from 'react';
import type { CallView, TimedCall } from '#engine/session/views/linearizabilityView';
import type { Point, Size } from '#lib/geometry';
import { formatThousands } from '#protocols/shared/ruleText';
import type { Address } from '#simulator/address';
import { formatAddress } from '#simulator/address';
import { microsToMs } from '#simulator/time';
import { useElementSize } from '../../../design-system/useElementSize.ts';
import { CallBar } from './CallBar.tsx';
import { CallBarPatterns } from './CallBarPatterns.tsx';
import {
  createColumnGeometry,
  createRowGeometry,
  FONT_SIZE,
  TEXT_BASELINE,
} from './historyGeometry.ts';
import { layoutHistory } from './historyLayout.ts';
import { LinearizationMarker } from './LinearizationMarker.tsx';

export type CallRef = Pick<TimedCall, 'clerk' | 'id'>;

interface CallHistoryDiagramProps {
  /** The client calls to draw, sorted by start time. */
  readonly calls: readonly CallView[];
  /** The clients' addresses. Each client gets one lane (a row or column) in the diagram. */
  readonly lanes: readonly Address[];
  readonly highlighted: CallRef | null;
  onSelect(call: CallRef): void;
  /** Called with null when the hover ends. */
  onHover(call: CallRef | null): void;
  /** Formats a client's name. */
  nameOf?(clerk: Address): string;
  /**
   * The unit of the time axis. Pass null if the times are positions in a file and not real times.
   */
  readonly unit?: 'ms' | null;
  /**
   * Whether a line joins the linearization points. Pass false for calls on different keys, because
   * they have no common order.
   */
  readonly connected: boolean;
  /** Whether time runs downwards instead of to the right, which suits a narrow panel. */
  readonly isUpright?: boolean;
  /** Whether the calls' numbers in the linearization are known to match the order of the log. */
  readonly followsLog?: boolean;
}

const PROBE_WIDTH = 100;
/** The width to leave for the scrollbar when time runs downwards, in pixels. */
const SCROLLBAR_WIDTH = 12;
const LARGE_MIN_WIDTH = 640;
const LARGE_SCALE = 1.3;

/**
 * Draws the history of client calls, with a lane for each client, a bar for each call, and a
 * numbered marker at each call's linearization point.
 */
export function CallHistoryDiagram(props: CallHistoryDiagramProps) {
  const { calls, lanes, highlighted, connected, onSelect, onHover } = props;
  const {
    nameOf: clientName = formatAddress,
    unit = 'ms',
    isUpright = false,
    followsLog = false,
  } = props;
  const [probe, { width: probeWidth }] = useElementSize<HTMLSpanElement>();
  const [containerRef, { width: availableWidth }] = useElementSize<HTMLDivElement>();
  const [active, setActive] = useState<string | null>(null);
  const patterns = useId();
  const isLarge = !isUpright && availableWidth >= LARGE_MIN_WIDTH;
  const scale = (probeWidth / PROBE_WIDTH || 1) * (isLarge ? LARGE_SCALE : 1);
  const lanesWidth = (availableWidth - SCROLLBAR_WIDTH) / scale;
  const formatTime = (at: number): string =>
    formatThousands(unit === null ? at : Math.floor(microsToMs(at)));
  const latestTime = formatTime(max(calls, ({ call }) => call.returnedAt ?? call.calledAt) ?? 0);
  const geometry = useMemo(
    () =>
      isUpright
        ? createColumnGeometry(calls, lanes, lanesWidth, latestTime)
        : createRowGeometry(lanes.map((clerk) => clientName(clerk))),
    [isUpright, calls, lanes, lanesWidth, latestTime, clientName],
  );
  const layout = useMemo(() => layoutHistory(calls, lanes, geometry), [calls, lanes, geometry]);
  const { bars, ticks, now, length } = layout;
  const { toPoint, lanesStart, lanesEnd } = geometry;
  const corner = toPoint(length, lanesEnd);
  const getSvgProps = ({ width, height }: Size) => ({
    width: width * scale,
    height: height * scale,
    viewBox: `0 0 ${width} ${height}`,
  });
  const focusable = bars.find(({ view }) => keyOf(view) === active) ?? bars.at(-1);
  const shown = bars.find(
    ({ view: { call } }) => call.clerk === highlighted?.clerk && call.id === highlighted.id,
  );
  const stuck = bars.find(({ view }) => view.stuck);
  const markers = bars
    .flatMap(({ view, point, lane }) =>
      point === null || view.number === null
        ? []
        : { view, number: view.number, ...toPoint(point, geometry.getMarkerLine(lane)) },
    )
    .sort((a, b) => a.number - b.number);

  const numbersHint = followsLog ? HINT_LOG : HINT;
  const orderHint = stuck ? HINT_STUCK : numbersHint;
  const hint = `${markers.length > 0 ? `${orderHint} ` : ''}Times are not to scale.`;

  // Scroll to the call that cannot be linearized, or else to the present.
  const [scroller, scrollerSize] = useElementSize<HTMLDivElement>();
  const viewLength = isUpright ? scrollerSize.height : scrollerSize.width;
  const target = stuck ? (scale * (stuck.from + stuck.to) - viewLength) / 2 : scale * length;
  // biome-ignore lint/correctness/useExhaustiveDependencies: a smaller view would lose sight of the present
  useLayoutEffect(() => {
    scroller.current?.scrollTo?.({ [isUpright ? 'top' : 'left']: target });
  }, [target, viewLength, isUpright, scroller]);

  const stuckLane = stuck && scale * geometry.getLaneLine(stuck.lane);
  useLayoutEffect(() => {
    if (isUpright && stuckLane !== undefined)
      containerRef.current?.scrollTo?.({ left: stuckLane - availableWidth / 2 });
  }, [stuckLane, availableWidth, isUpright, containerRef]);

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
        data-upright={isUpright}
        translate="no"
        style={{ fontSize: FONT_SIZE }}
      >
        <svg className="call-history-names" {...getSvgProps(geometry.names)} aria-hidden="true">
          <text className="call-history-unit" y={TEXT_BASELINE}>
            {unit}
          </text>
          {lanes.map((clerk, lane) => (
            <text key={clerk} {...geometry.placeName(lane)}>
              {clientName(clerk)}
            </text>
          ))}
        </svg>
        <div ref={scroller} className="call-history-scroller">
          {/* biome-ignore lint/a11y/useSemanticElements: SVG has no semantic group element */}
          <svg
            className="call-history-calls"
            {...getSvgProps({ width: corner.x, height: corner.y })}
            role="group"
            aria-label="Client calls in the order in which they started"
            onKeyDown={onKeyDown}
          >
            <CallBarPatterns id={patterns} isUpright={isUpright} />
            <g className="call-history-ticks">
              {ticks.map(({ position, at }) => (
                <text key={position} {...geometry.placeTick(position)}>
                  {formatTime(at)}
                </text>
              ))}
              {lanes.map((clerk, lane) => {
                const across = geometry.getLaneLine(lane);
                return <line key={clerk} {...toLine(toPoint(0, across), toPoint(now, across))} />;
              })}
            </g>
            <line
              className="call-history-now"
              {...toLine(toPoint(now, lanesStart), toPoint(now, lanesEnd))}
            />
            {connected && (
              <polyline
                className="call-history-order"
                points={markers.map(({ x, y }) => `${x},${y}`).join(' ')}
              />
            )}
            {bars.map((bar) => (
              <CallBar
                key={keyOf(bar.view)}
                bar={bar}
                id={keyOf(bar.view)}
                geometry={geometry}
                patternIdPrefix={patterns}
                highlighted={bar === shown}
                focusable={bar === focusable}
                onSelect={() => onSelect(bar.view.call)}
                onHover={(on) => onHover(on ? bar.view.call : null)}
              />
            ))}
            {markers.map(({ view, ...marker }) => (
              <LinearizationMarker
                key={keyOf(view)}
                {...marker}
                highlighted={view === shown?.view}
              />
            ))}
          </svg>
        </div>
      </div>
      <p className="call-history-description">{shown ? shown.view.description : hint}</p>
    </>
  );
}

const HINT_STUCK = 'The numbers give a valid order of the calls that returned before it.';
const HINT = 'The numbers give one order in which the calls could have taken effect.';
const HINT_LOG = 'The numbers follow the order of the log.';

const toLine = (from: Point, to: Point) => ({ x1: from.x, y1: from.y, x2: to.x, y2: to.y });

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
