import { useMemo } from 'react';
import { getChosenEvents } from '../../session/selectors/chosenEvents';
import type { TracedMessage } from '../../session/selectors/runTrace';
import { formatAddress } from '../../sim/address';
import { useElementSize } from '../../ui/useElementSize';
import { roundToHundredths } from '../timeline/arrowGeometry';
import { getBatchedPaths } from '../timeline/batchedPaths';
import { LaneMarkIcon } from '../timeline/LaneMarkIcon';
import { type LaneLayout, laneY, layoutLanes } from '../timeline/lanes';
import { getAxisTicks } from '../timeline/ticks';
import { type TimeScale, timeToX } from '../timeline/timeScale';
import type { ComparisonSide } from './BranchComparison';
import type { ComparisonTimes } from './ComparisonTimeSlider';
import '../timeline/timelinePanel.css';
import '../timeline/messageArrows.css';

interface BranchTimelineProps {
  readonly side: ComparisonSide;
  /** Messages whose fate differs on the other branch. */
  readonly differingMessages: readonly TracedMessage[];
  readonly times: ComparisonTimes;
  /** The virtual time at which the branches are compared. */
  readonly time: number;
}

const LANE_LABEL_WIDTH = 34;
const LANE_GAP = 26;
const VERTICAL_PADDING = 63;
/** Time shown before the fork, as a fraction of the time after it. */
const LEAD_IN_RATIO = 0.25;
const MIN_SPAN_MICROS = 20_000;
const MIN_TICK_GAP = 90;
/** More arrows than this are unreadable. */
const MAX_ARROWS = 1_500;

/** A small space-time diagram of one branch, starting shortly before the fork. */
export function BranchTimeline({ side, differingMessages, times, time }: BranchTimelineProps) {
  const [containerRef, { width }] = useElementSize<HTMLDivElement>();
  const { course, snapshot, name } = side;
  const { nodes, clerks } = snapshot.world;
  const addresses = [...nodes, ...clerks].map(({ address }) => address);
  const height = VERTICAL_PADDING + (addresses.length - 1) * LANE_GAP;
  const lanes = layoutLanes(addresses, height, false, 1);
  const plotWidth = Math.max(1, width - LANE_LABEL_WIDTH);
  const from = Math.max(
    0,
    times.fork - Math.max(MIN_SPAN_MICROS, times.end - times.fork) * LEAD_IN_RATIO,
  );
  const to = Math.max(times.end, from + MIN_SPAN_MICROS);
  const scale = { origin: from, perPx: (to - from) / (plotWidth - 8) };
  return (
    <div ref={containerRef} className="apart-timeline">
      <p className="apart-timeline-name">{name}</p>
      <svg
        width={width}
        height={height}
        role="img"
        aria-label={describeTimeline(side, differingMessages)}
      >
        {lanes.addresses.map((address) => (
          <text key={address} x={2} y={laneY(lanes, address)} dy="0.35em">
            {formatAddress(address)}
          </text>
        ))}
        {/* biome-ignore lint/a11y/noSvgWithoutTitle: only clips its content */}
        <svg x={LANE_LABEL_WIDTH} width={plotWidth} height={height}>
          <Grid lanes={lanes} scale={scale} from={from} to={to} width={plotWidth} />
          <Arrows
            course={course}
            differingMessages={differingMessages}
            lanes={lanes}
            scale={scale}
            from={from}
            to={to}
          />
          {course.trace.marks
            .filter(({ kind, at }) => at >= from && (kind === 'crash' || kind === 'restart'))
            .map(({ kind, at, server, eventIndex }) => (
              <g
                key={eventIndex}
                className="tl-mark"
                transform={`translate(${roundToHundredths(timeToX(scale, at))} ${laneY(lanes, server)})`}
              >
                <LaneMarkIcon kind={kind} />
              </g>
            ))}
          <ChosenMarkers side={side} scale={scale} from={from} />
          <path
            className="apart-fork"
            d={`M${roundToHundredths(timeToX(scale, times.fork))} 0V${lanes.bottom}`}
          />
          <path
            className="apart-now"
            d={`M${roundToHundredths(timeToX(scale, time))} 0V${lanes.bottom}`}
          />
        </svg>
      </svg>
    </div>
  );
}

const describeTimeline = (
  { name, course }: ComparisonSide,
  apart: readonly TracedMessage[],
): string =>
  `${name}: ${course.trace.messages.length} messages, ${apart.length} of them otherwise than on the other branch`;

interface LayerProps {
  readonly lanes: LaneLayout;
  readonly scale: TimeScale;
  readonly from: number;
  readonly to: number;
}

function Grid({ lanes, scale, from, to, width }: LayerProps & { width: number }) {
  return (
    <g className="apart-grid">
      {getAxisTicks(from, to, scale.perPx, MIN_TICK_GAP).map(({ at, label }) => (
        <g key={at} transform={`translate(${roundToHundredths(timeToX(scale, at))})`}>
          <path d={`M0 18V${lanes.bottom}`} />
          <text y={lanes.bottom + 15} textAnchor={timeToX(scale, at) < 12 ? 'start' : 'middle'}>
            {label}
          </text>
        </g>
      ))}
      {lanes.addresses.map((address) => (
        <path key={address} className="apart-lane" d={`M0 ${laneY(lanes, address)}H${width}`} />
      ))}
    </g>
  );
}

function Arrows({
  course,
  differingMessages,
  lanes,
  scale,
  from,
  to,
}: LayerProps & Pick<ComparisonSide, 'course'> & Pick<BranchTimelineProps, 'differingMessages'>) {
  const { trace, length } = course;
  const key = `${lanes.height} ${scale.perPx} ${from} ${to}`;
  // biome-ignore lint/correctness/useExhaustiveDependencies: the key covers lanes and scale
  const { same, other } = useMemo(() => {
    const seen = trace.messages.filter(
      ({ sentAt, endedAt, dueAt }) => sentAt <= to && (endedAt ?? dueAt) >= from,
    );
    const differing = new Set(differingMessages);
    const paths = (messages: readonly TracedMessage[]) =>
      getBatchedPaths(messages.slice(0, MAX_ARROWS), length, 0, scale, lanes);
    return {
      same: paths(seen.filter((message) => !differing.has(message))),
      other: paths(seen.filter((message) => differing.has(message))),
    };
  }, [trace, differingMessages, length, key]);
  return (
    <>
      <g className="apart-same">
        {same.groups.map(({ key, lines }) => (
          <path key={key} d={lines} />
        ))}
        <path d={same.crosses} />
      </g>
      <g className="tl-crowd">
        {other.groups.map(({ key, phase, lines, heads }) => (
          <g key={key} className={`tl-crowd-${phase}`}>
            <path className="tl-crowd-lines" d={lines} />
            <path className="tl-crowd-heads" d={heads} />
          </g>
        ))}
        <path className="tl-crowd-crosses" d={other.crosses} />
      </g>
    </>
  );
}

/** Marks the times at which values were chosen, up to the end of the branch. */
function ChosenMarkers({
  side: { course },
  scale,
  from,
}: Pick<LayerProps, 'scale' | 'from'> & { side: ComparisonSide }) {
  const choices = useMemo(() => getChosenEvents(course.snapshotAt(course.length).facts), [course]);
  return (
    <g className="apart-stars">
      {dropOverlapping(
        choices.filter(({ at }) => at >= from),
        ({ at }) => timeToX(scale, at),
      ).map(({ seq, value, at }) => (
        <text key={`${seq} ${value}`} x={roundToHundredths(timeToX(scale, at))} y={14}>
          ★{seq}
        </text>
      ))}
    </g>
  );
}

const MIN_STAR_GAP = 28;

function dropOverlapping<T>(items: readonly T[], x: (item: T) => number): T[] {
  let last = Number.NEGATIVE_INFINITY;
  return items.filter((item) => {
    const fits = x(item) - last >= MIN_STAR_GAP;
    if (fits) last = x(item);
    return fits;
  });
}
