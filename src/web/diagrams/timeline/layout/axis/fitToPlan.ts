/*
 * Keeps arrows still while a run plays. Fitting each frame by itself would move all arrows whenever
 * one is added. So the plan, which is the picture that the run will grow into, is fitted once, and
 * each frame takes its positions from it:
 *
 *   plan     request   prepare   promise   accept   accepted
 *   frame    request   prepare   promise
 */

import { scaleLinear } from 'd3-scale';
import type { ArrowTimeline } from '../../types/timelineModel.ts';
import type { LaneLayout } from '../geometry/geometry.ts';
import { cutBefore, getMoments } from '../geometry/window.ts';
import type { Fit } from '../labels/fit.ts';
import { getLabelRequests } from '../labels/labelRequests.ts';
import { fitToLabels, type Room } from './fitToLabels.ts';
import type { LayoutOptions } from './layoutOptions.ts';

/**
 * The horizontal length, in em, of a message in flight or a running timer that is missing from the
 * plan.
 */
const UNPLANNED_WIDTH = 3;

/** Caches the layouts of each plan, keyed by the available size. */
const FITS = new WeakMap<ArrowTimeline, Map<string, Fit>>();

/**
 * Lays out the timeline with each event at the position that it has in the model's plan, so that
 * arrows do not move as new ones appear. If there is no plan, or it does not cover the current
 * model, the model is laid out by itself.
 */
export function fitToPlan(
  whole: ArrowTimeline,
  lanes: LaneLayout,
  room: Room & LayoutOptions,
): Fit {
  const plan = whole.plan && fitOnce(whole.plan, lanes, room);
  if (!plan || !hasPlacesFor(plan, whole))
    return room.fitToPage?.(whole, lanes, room) ?? fitToLabels(whole, lanes, room);
  return followPlan(whole, plan, lanes, room.width);
}

/**
 * Whether the current timeline can take its positions from the layout of a later one. The later
 * timeline must begin at or before the current step, and contain every message that the caption
 * cites.
 */
function hasPlacesFor({ model: plan }: Fit, { currentStep, arrows }: ArrowTimeline): boolean {
  if (getMoments(plan).length < 2 || currentStep < plan.firstStep) return false;
  return arrows.every(
    ({ isCited, sent }) => !isCited || plan.arrows.some((one) => one.sent.step === sent.step),
  );
}

/**
 * Lays out the timeline with each event at the position that it has in `plan`, the layout of the
 * timeline as it will look once the run has played on.
 */
export function followPlan(whole: ArrowTimeline, plan: Fit, lanes: LaneLayout, width: number): Fit {
  const steps = getMoments(plan.model).map(({ step }) => step);
  const model = cutBefore(whole, Math.max(whole.firstStep, plan.model.firstStep));
  const scale = scaleLinear(
    [plan.model.firstStep - 1, ...steps],
    [0, ...steps.map(plan.xOf)],
  ).clamp(true);
  const getEnd = (start: number, planned: number | undefined): number =>
    planned === undefined ? Math.min(width, scale(start) + UNPLANNED_WIDTH) : scale(planned);
  const ends = new Map<number, number>();
  for (const { id, sent, end, status } of model.arrows) {
    const planned = plan.model.arrows.find((one) => one.id === id)?.end.step;
    // The step of a lost message's cross depends on the focus, so it may differ from the plan's.
    const isPlannedLoss = status === 'dropped' && planned !== undefined;
    if (status === 'pending' || isPlannedLoss) ends.set(end.step, getEnd(sent.step, planned));
  }
  for (const { lane, from, to, status } of model.waits ?? []) {
    const planned = plan.model.waits?.find(
      (one) => one.lane === lane && one.from.step === from.step,
    );
    // A timer may have been set after the last thing that is drawn.
    const start = Math.max(model.currentStep, from.step);
    if (status === 'running') ends.set(to.step, getEnd(start, planned?.to.step));
  }

  const { form, omitted } = plan.detail;
  const requests = getLabelRequests(model, lanes, form).map((request) =>
    omitted?.has(request.key) && !request.arrow?.isCited
      ? { ...request, isOptional: true }
      : request,
  );
  const reserved = plan.reserved.flatMap((label) => {
    const request = requests.find(({ key }) => key === label.request.key);
    return request ? { ...label, request } : [];
  });
  return {
    ...plan,
    model,
    requests,
    reserved,
    plannedArrows: plan.model.arrows,
    xOf: (step) => ends.get(step) ?? scale(step),
  };
}

function fitOnce(plan: ArrowTimeline, lanes: LaneLayout, room: Room): Fit {
  const key = [room.width, room.zoom, room.isBesideBands, lanes.ys, lanes.bottom].join();
  const known = FITS.get(plan) ?? new Map<string, Fit>();
  const fit = known.get(key) ?? fitToLabels(plan, lanes, room);
  known.set(key, fit);
  FITS.set(plan, known);
  return fit;
}
