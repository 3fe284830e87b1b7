import { range } from 'd3-array';
import { useEffect, useRef } from 'react';
import type { TimelineSource } from '../../diagrams/timeline/model/selection/timelineSource.ts';
import type { ArrowTimeline } from '../../diagrams/timeline/types/timelineModel.ts';
import type { PlannedTimeline } from './planTimeline.ts';

/**
 * Returns the plan, and holds it steady while the user adds faults. A fault changes the run's
 * future and therefore its plan. Keeping the old plan until time advances leaves the arrows in
 * place for a series of clicks.
 */
export function usePlanBeforeFaults({
  source,
  model,
  plan,
}: PlannedTimeline): ArrowTimeline | null {
  const shown = useRef<{ readonly source: TimelineSource; readonly plan: ArrowTimeline }>(null);
  const before = shown.current;
  const keepsPlan =
    before !== null &&
    model.view === 'arrows' &&
    model.story?.open.firstStep === before.plan.story?.open.firstStep &&
    hasOnlyFaultsSince(source, before.source);
  useEffect(() => {
    if (!keepsPlan)
      shown.current = model.view === 'columns' ? null : { source, plan: plan ?? model };
  });
  return keepsPlan ? before.plan : plan;
}

/**
 * Whether the only events since the earlier render are faults that the user has added, and there is
 * at least one.
 */
function hasOnlyFaultsSince(now: TimelineSource, earlier: TimelineSource): boolean {
  const { trace, eventIndex, scenario } = now;
  const isFault = (index: number): boolean =>
    trace.actions.includes(index) && now.records.eventAt(index)?.type !== 'restart';
  // A click on an arrow that has arrived goes back to just before its arrival.
  const isInPast = eventIndex <= earlier.eventIndex && trace.messages !== earlier.trace.messages;
  const first = isInPast ? eventIndex : earlier.eventIndex + 1;
  return (
    scenario === earlier.scenario &&
    first <= eventIndex &&
    range(first, eventIndex + 1).every(isFault)
  );
}
