import { memo, useMemo } from 'react';
import { useSession } from '../../page/hooks/useSession';
import { laneY } from './lanes';
import { getLifelines, type StatusInterval } from './statusIntervals';
import { timeToX } from './timeScale';
import type { TimelineLayerProps } from './viewportHooks';

/** Each server's lifeline, styled by whether it is up, crashed or paused. */
export const Lifelines = memo(function Lifelines({ lanes, frame }: TimelineLayerProps) {
  const trace = useSession((state) => state.trace);
  const eventIndex = useSession((state) => state.eventIndex);
  const lifelines = useMemo(
    () => getLifelines(trace.marks, lanes.addresses, eventIndex),
    [trace, lanes.addresses, eventIndex],
  );
  return (
    <g>
      {lifelines.map((lifeline) =>
        lifeline.intervals.map((interval) => (
          <LifelineSegment
            key={`${lifeline.server}/${interval.from}`}
            interval={interval}
            y={laneY(lanes, lifeline.server)}
            frame={frame}
          />
        )),
      )}
    </g>
  );
});

function LifelineSegment({
  interval,
  y,
  frame,
}: {
  interval: StatusInterval;
  y: number;
  frame: TimelineLayerProps['frame'];
}) {
  const from = Math.max(interval.from, frame.from);
  const to = Math.min(interval.to ?? frame.to, frame.to);
  if (from >= to) return null;
  return (
    <line
      className={`tl-life tl-life-${interval.status}`}
      x1={timeToX(frame.scale, from)}
      x2={timeToX(frame.scale, to)}
      y1={y}
      y2={y}
    />
  );
}
