/*
 * A plan is the picture that the arrows will have grown into when their band ends or the run comes
 * to rest. The layout reserves room for it, so that each step only adds to what is drawn.
 */

import type { TimelineSource } from '../../diagrams/timeline/model/arrows/timelineSource';
import {
  buildFocusedTimeline,
  type FocusedTimelineOptions,
} from '../../diagrams/timeline/model/focusedTimeline';
import type { TimelineModel } from '../../diagrams/timeline/types/timelineModel';
import { findBandEnd } from '../../narration/facts/divideIntoBands';
import type { Evidence } from '../../narration/facts/evidence';
import { explainRun } from '../../narration/facts/explainRun';
import { getOutcomeScope } from '../../narration/facts/outcomeScope';
import { describeOutcome } from '../../narration/sentences/outcome';
import { comparesRequests, getSlides } from '../../run/history/slides';
import type { Scenario } from '../../scenario/format';
import type { Forecast } from '../../session/views/forecast';
import type { TimelineOptions } from './timelineOptions';

/**
 * Without bands, a plan reaches to the end of a recovery. The request's beginning, on which a stepped
 * run dwells, would be squeezed into a corner, so the plan waits until this share of its arrows exists.
 */
const MIN_SHARE_AFTER_FAULT = 0.65;

/** The plans that were last asked of a forecast, by the slot whose band they open. */
interface KnownPlans {
  readonly key: string;
  readonly bySlot: Map<number | undefined, TimelineModel>;
}

/** A plan is slow to build and to fit, so the steps of one band must get the same object. */
const KNOWN_PLANS = new WeakMap<Forecast, KnownPlans>();

/** Null for a picture without arrows, and for one that looks back. */
export function findPlan(
  source: TimelineSource,
  model: TimelineModel,
  options: TimelineOptions,
  forecast: Forecast,
): TimelineModel | null {
  const { lastStep, drawsBands } = options.messages;
  if (model.hasOnlyColumns || lastStep !== undefined) return null;
  const openSlot = model.openSlot ?? null;
  const end = drawsBands ? findBandEnd(forecast, openSlot, source.eventIndex) : forecast.eventIndex;
  const lastPicture = getPlanAt(end, source, options, forecast);
  // The run may be about another slot by then, whose picture has no places for this round's arrows.
  const hasMovedOn = openSlot !== null && lastPicture.openSlot !== openSlot;
  const plan = hasMovedOn ? getPlanAt(end, source, options, forecast, openSlot) : lastPicture;
  const minShare = options.isSteppingAfterFault && !drawsBands ? MIN_SHARE_AFTER_FAULT : 0;
  return model.arrows.length >= minShare * plan.arrows.length ? plan : null;
}

/** The picture of the forecast at the event `end`. */
function getPlanAt(
  end: number,
  { scenario, vocabulary }: TimelineSource,
  { messages, followsScript }: TimelineOptions,
  forecast: Forecast,
  openSlot?: number,
): TimelineModel {
  const { filter, zoom, minMessages, isBare, drawsBands, isBusy, slide = null } = messages;
  const view = { filter, zoom, minMessages, isBare, drawsBands, isBusy };
  const plans = getKnownPlans(forecast, [end, view, slide, vocabulary, followsScript]);
  const known = plans.get(openSlot);
  if (known) return known;

  // What a script's caption will point at needs room for its labels.
  const showsWholeRun = !drawsBands && comparesRequests(scenario);
  const futureSlide = followsScript
    ? findFutureSlide(scenario, forecast, end, slide, showsWholeRun)
    : null;
  const future = {
    ...forecast,
    futureTrace: forecast.trace,
    eventIndex: end,
    snapshot: forecast.records.snapshotAt(end) ?? forecast.snapshot,
    scenario,
    vocabulary,
  };
  const plannedSlide = openSlot === undefined ? futureSlide : slide;
  const endsFreeRun = end === forecast.eventIndex && !plannedSlide && !isBusy;
  const evidence = endsFreeRun ? findOutcomeEvidence(forecast) : undefined;
  const plan = buildFocusedTimeline(future, { ...view, openSlot, slide: plannedSlide, evidence });
  plans.set(openSlot, plan);
  return plan;
}

/** The closing caption of a run with faults may cite a message that would otherwise have no place. */
function findOutcomeEvidence(forecast: Forecast): Evidence | undefined {
  const explanation = explainRun(forecast);
  if (explanation.actions.length === 0) return undefined;
  return describeOutcome(getOutcomeScope({ ...forecast, ...explanation }, forecast.run))?.evidence;
}

function getKnownPlans(forecast: Forecast, inputs: readonly unknown[]): KnownPlans['bySlot'] {
  const key = JSON.stringify(inputs);
  const known = KNOWN_PLANS.get(forecast);
  if (known?.key === key) return known.bySlot;
  const bySlot: KnownPlans['bySlot'] = new Map();
  KNOWN_PLANS.set(forecast, { key, bySlot });
  return bySlot;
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
