import { isExperiment } from '../../run/history/slides';
import type { Position } from '../../run/history/traceQueries';
import type { CurrentBranchReader } from '../../session/state/currentBranchReader';
import type { SessionState } from '../../session/state/state';
import { getForecast } from '../../session/views/forecast';

/**
 * The moment for which the log is measured. An experiment keeps the edge of its last picture, and a
 * click on a column keeps the edge that it found, so that the column stays under the pointer.
 */
export function getEdgePosition(state: SessionState, record: CurrentBranchReader): Position {
  const { scenario, lesson, trace, visitOrigin } = state;
  // A panel that waits for its turn to render may still hold an event of another run.
  const isLive = state.snapshot === record.snapshotAt(state.eventIndex);
  if (!isLive) return state;
  const origin = visitOrigin && record.snapshotAt(visitOrigin.eventIndex);
  if (origin) return { trace, eventIndex: visitOrigin.eventIndex, snapshot: origin };
  const followsExperiment =
    isExperiment(scenario) && lesson.slides > 0 && lesson.leftAtSlide === null;
  return (followsExperiment && getForecast(record, { ...state, records: record }, true)) || state;
}
