import { useMemo } from 'react';
import type { TracedMessage } from '#engine/history/runTrace';
import { microsToMs } from '#simulator/time';
import { buildTimelineModel } from '../../../diagrams/timeline/model/arrows/buildTimelineModel';
import type { TimelineMarker } from '../../../diagrams/timeline/types/marks';
import { Timeline } from '../../../diagrams/timeline/view/Timeline';
import { useSession } from '../../../hooks/useSession';
import type { ComparisonSide } from './BranchComparison';
import type { ComparisonTimes } from './ComparisonTimeSlider';
import { findEventIndexAtTime } from './compareBranches';

interface BranchTimelineProps {
  readonly side: ComparisonSide;
  /** Messages whose fate differs on the other branch. */
  readonly differingMessages: readonly TracedMessage[];
  readonly times: ComparisonTimes;
  /** The virtual time at which the branches are compared. */
  readonly time: number;
}

const LANE_HEIGHT = 44;
const VERTICAL_PADDING = 40;
/** Time shown before the fork, as a fraction of the time after it. */
const LEAD_IN_RATIO = 0.25;
const MIN_SPAN_MICROS = 20_000;
const FILTER = { slot: null, showsRoutine: false, showsPolls: false };

/** One branch from shortly before the fork, on the same time axis as the other branch. */
export function BranchTimeline({ side, differingMessages, times, time }: BranchTimelineProps) {
  const { branch, name } = side;
  const scenario = useSession((state) => state.scenario);
  const vocabulary = useSession((state) => state.preferences.words);
  const span = Math.max(MIN_SPAN_MICROS, times.end - times.fork);
  const from = Math.max(0, times.fork - span * LEAD_IN_RATIO);
  const whole = useMemo(() => {
    const { trace, length } = branch;
    const snapshot = branch.snapshotAt(length);
    return buildTimelineModel(
      { scenario, vocabulary, trace, records: branch.records, eventIndex: length, snapshot },
      {
        filter: FILTER,
        firstStep: findEventIndexAtTime(branch, from - 1, 0) + 1,
        lastStep: length,
        messageCount: Number.POSITIVE_INFINITY,
      },
    );
  }, [branch, scenario, vocabulary, from]);
  const model = useMemo(() => {
    // These are not events. On a time axis their steps only have to be unique.
    const getMarker = (label: string, at: number, offset: number): TimelineMarker => ({
      kind: 'cursor',
      at: { step: branch.length + offset, time: microsToMs(at) },
      label,
    });
    const markers = [getMarker('fork', times.fork, 3), getMarker('compared here', time, 4)];
    return {
      ...whole,
      markers: [...markers, ...whole.markers.filter(({ kind }) => kind !== 'cursor')],
    };
  }, [whole, branch, times.fork, time]);
  const emphasized = useMemo(
    () => new Set(differingMessages.map(({ id }) => id)),
    [differingMessages],
  );
  return (
    <div className="branch-comparison-timeline">
      <p className="branch-comparison-timeline-name">{name}</p>
      <div style={{ height: VERTICAL_PADDING + model.lanes.length * LANE_HEIGHT }}>
        <Timeline
          model={model}
          density="compact"
          name={`${name}: ${branch.trace.messages.length} messages, ${differingMessages.length} of them different from the other branch`}
          spacing="time"
          timeRange={[microsToMs(from), microsToMs(Math.max(times.end, from + MIN_SPAN_MICROS))]}
          emphasized={emphasized}
        />
      </div>
    </div>
  );
}
