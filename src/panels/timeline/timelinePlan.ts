import { range } from 'd3-array';
import { useCallback, useEffect, useMemo, useRef } from 'react';
import type { TimelineSource } from '../../diagrams/timeline/model/arrows/timelineSource';
import {
  buildFocusedTimeline,
  type FocusedTimelineOptions,
} from '../../diagrams/timeline/model/focusedTimeline';
import type { TimelineModel } from '../../diagrams/timeline/types/timelineModel';
import { findBandEnd } from '../../narration/facts/divideIntoBands';
import { useSession } from '../../page/hooks/useSession';
import { comparesRequests, getSlides } from '../../run/history/slides';
import type { Scenario } from '../../scenario/format';
import type { Forecast } from '../../session/views/forecast';

/** A fault can make a request so long that its beginning, on which a stepped run dwells, would be squeezed into a corner. */
const MIN_SHARE_AFTER_FAULT = 0.65;

/**
 * What the arrows will have grown into when their band ends or autoplay comes to rest, so that the
 * timeline can reserve room for it. Null if that is not known, and for a picture without arrows.
 */
export function useTimelinePlan(
  source: TimelineSource,
  model: TimelineModel,
  options: FocusedTimelineOptions,
  runForecast: Forecast | null,
): TimelineModel | null {
  const { filter, zoom, minMessages, isBare, lastStep, drawsBands, isBusy } = options;
  const { scenario, vocabulary } = source;
  const forecast = !model.hasOnlyColumns && lastStep === undefined ? runForecast : null;
  // What a script's caption will point at needs room for its labels.
  const followsScript = useSession(({ lesson }) => lesson.leftAtEvent === null);
  const roundEnd =
    forecast && drawsBands
      ? findBandEnd(forecast, model.openSlot ?? null, source.eventIndex)
      : forecast?.eventIndex;
  const point = options.slide?.point;
  const at = options.slide?.at ?? 0;
  // A plan is slow to build, and the options get a new slide object at every stop.
  const slide = useMemo(() => (point ? { point, at } : null), [point, at]);
  const buildPlan = useCallback(
    (openSlot?: number): TimelineModel | null => {
      if (!forecast || roundEnd === undefined) return null;
      const snapshot = forecast.records.snapshotAt(roundEnd) ?? forecast.snapshot;
      const futureSlide = followsScript
        ? findFutureSlide(
            scenario,
            forecast,
            roundEnd,
            slide,
            !drawsBands && comparesRequests(scenario),
          )
        : null;
      const view = { filter, zoom, minMessages, isBare, drawsBands, isBusy };
      return buildFocusedTimeline(
        {
          ...forecast,
          futureTrace: forecast.trace,
          eventIndex: roundEnd,
          snapshot,
          scenario,
          vocabulary,
        },
        { ...view, openSlot, slide: openSlot === undefined ? futureSlide : slide },
      );
    },
    [
      forecast,
      roundEnd,
      scenario,
      vocabulary,
      filter,
      zoom,
      minMessages,
      isBare,
      drawsBands,
      isBusy,
      followsScript,
      slide,
    ],
  );
  const lastPicture = useMemo(() => buildPlan(), [buildPlan]);
  // The run may be about another slot by then, whose picture has no places for this round's arrows.
  const otherSlot = lastPicture?.openSlot === model.openSlot ? null : (model.openSlot ?? null);
  const plan = useMemo(
    () => (otherSlot === null ? lastPicture : buildPlan(otherSlot)),
    [otherSlot, lastPicture, buildPlan],
  );
  const isSteppingAfterFault = useSession(
    ({ playing, trace }) =>
      !playing && (trace.actions.at(-1) ?? 0) > (trace.requests.at(-1)?.eventIndex ?? 0),
  );
  const minShare = isSteppingAfterFault ? MIN_SHARE_AFTER_FAULT : 0;
  const current = plan && model.arrows.length >= minShare * plan.arrows.length ? plan : null;
  return usePlanBeforeFaults(source, model, current) ?? current;
}

/** What the script's caption will point at when a round ends, unless a later caption leads back to an earlier round. */
function findFutureSlide(
  scenario: Scenario,
  { trace, records }: Forecast,
  at: number,
  current: FocusedTimelineOptions['slide'],
  showsWholeRun: boolean,
): NonNullable<FocusedTimelineOptions['slide']> | null {
  const saying = records.snapshotAt(at)?.cue.saying;
  if (current && records.snapshotAt(current.at)?.cue.saying === saying) return current;
  const point = getSlides(scenario).find(({ step }) => step === saying)?.point;
  const proposal = trace.slotEvents
    .filter((event) => event.kind === 'proposal')
    .findLast(({ eventIndex }) => eventIndex <= at);
  const isAboutRound = point?.some((one) => 'chosen' in one && one.chosen === proposal?.slot);
  const isInView = isAboutRound || showsWholeRun;
  return point && isInView ? { point, at } : null;
}

/**
 * A fault changes the run's future, and so its plan. Until time advances, the arrows keep the
 * places that they had before it, so that a series of clicks finds them there.
 */
function usePlanBeforeFaults(
  source: TimelineSource,
  model: TimelineModel,
  plan: TimelineModel | null,
): TimelineModel | null {
  const shown = useRef<{ readonly source: TimelineSource; readonly plan: TimelineModel }>(null);
  const before = shown.current;
  const keepsPlan =
    before !== null &&
    !model.hasOnlyColumns &&
    model.story?.open.firstStep === before.plan.story?.open.firstStep &&
    hasOnlyFaultsSince(source, before.source);
  useEffect(() => {
    if (!keepsPlan) shown.current = model.hasOnlyColumns ? null : { source, plan: plan ?? model };
  });
  return keepsPlan ? before.plan : null;
}

/** Whether the run ends with the user's faults, and has had nothing else since the earlier frame. */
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
