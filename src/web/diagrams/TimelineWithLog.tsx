import { type CSSProperties, type ReactElement, type ReactNode, useMemo } from 'react';
import { useElementSize } from '../design-system/useElementSize.ts';
import type { LogMeasures } from './log/sizes.ts';
import {
  getMinRowsHeight,
  layoutSharedRows,
  type SharedRows,
  type TimelineRoom,
} from './rowScale.ts';
import './timelineWithLog.css';

interface TimelineWithLogProps {
  /**
   * The ids of the timeline's lanes (one row for each client or server), from top to bottom. The
   * clients come first.
   */
  readonly lanes: readonly number[];
  readonly serverCount: number;
  readonly log: LogMeasures;
  /**
   * The space that the timeline needs around its lanes. The default is the small amount that suits
   * a slide's timeline.
   */
  readonly room?: TimelineRoom;
  renderTimeline(rows: SharedRows): ReactNode;
  renderLog(rows: SharedRows): ReactNode;
  /**
   * Renders an overlay on the boundary between the timeline and the log, such as the handle that
   * resizes them.
   */
  renderEdge?(rows: SharedRows): ReactNode;
}

const PROBE_WIDTH_EM = 10;
/**
 * The box size and font size, in px, to assume while the element cannot be measured. This happens
 * in a handout, which stays hidden until it is printed. The values are those of a slide.
 */
const UNMEASURED = { width: 1140, height: 420, em: 18 };

/**
 * Shows the timeline and the log side by side, aligned so that each server's lane in the timeline
 * continues as its row in the log.
 */
export function TimelineWithLog(props: TimelineWithLogProps): ReactElement {
  const [box, size] = useElementSize<HTMLDivElement>();
  const [probe, probeSize] = useElementSize<HTMLSpanElement>();
  const { width, height, em } =
    size.height > 0 && probeSize.width > 0
      ? { ...size, em: probeSize.width / PROBE_WIDTH_EM }
      : UNMEASURED;
  const { lanes, serverCount, log, room } = props;
  const latest = layoutSharedRows({ width, height }, em, lanes, serverCount, log, room);
  const laneYs = lanes.map(latest.scale.yOf);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new scale would make the timeline lay itself out again, although no lane has moved
  const scale = useMemo(
    () => latest.scale,
    [JSON.stringify([lanes, laneYs, latest.scale.gap, latest.scale.bottom])],
  );
  const { fontSize, pictureWidth, logShare, panelPadding } = latest;
  const rows = useMemo(
    () => ({ scale, fontSize, pictureWidth, logShare, panelPadding }),
    [scale, fontSize, pictureWidth, logShare, panelPadding],
  );
  const minHeight = getMinRowsHeight(lanes.length, serverCount, log);
  // The buttons that an empty run offers are placed between the last client's lane and the next
  // lane.
  const [upperY = 0, lowerY = upperY + scale.gap] = laneYs.slice(
    Math.max(0, lanes.length - serverCount - 1),
  );
  const measures = {
    '--min-rows-height': `${minHeight.toFixed(2)}em`,
    '--first-lane': `${Math.round(upperY * fontSize)}px`,
    '--lane-gap': `${Math.round((lowerY - upperY) * fontSize)}px`,
  };
  return (
    <div className="timeline-with-log" style={measures as CSSProperties}>
      <div
        ref={box}
        style={{
          gridTemplateColumns: `minmax(0, 1fr) max(${(100 * logShare).toFixed(4)}%, var(--min-log-width, 0px))`,
        }}
      >
        <span ref={probe} className="timeline-probe" style={{ width: `${PROBE_WIDTH_EM}em` }} />
        {props.renderTimeline(rows)}
        {props.renderLog(rows)}
        {props.renderEdge?.(rows)}
      </div>
    </div>
  );
}
