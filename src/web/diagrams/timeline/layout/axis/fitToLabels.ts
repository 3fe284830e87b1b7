/*
 * Fits the timeline's arrows into a given width. `packSteps.ts` computes how wide the arrows are
 * with a given set of labels. This file tries the following, in order, until the events in focus
 * fit:
 *
 * 1. inline labels      accept 1.S1 a=x
 * 2. stacked labels     the same text in two rows
 * 3. brief labels       accept a=x
 * 4. fewer labels
 * 5. moving the arrows closer together, and then cutting off the first events in focus
 *
 * Earlier events get the width that is left.
 */

import { binarySearchFirst } from '#lib/binarySearch';
import type { ArrowTimeline } from '../../types/timelineModel.ts';
import type { LaneLayout } from '../geometry/geometry.ts';
import { cutBefore, getMoments } from '../geometry/window.ts';
import type { Detail, Fit } from '../labels/fit.ts';
import type { StepScale } from '../labels/labelCandidates.ts';
import {
  getLabelRequests,
  LABEL_FORMS,
  type LabelForm,
  type LabelRequest,
  PHASES,
} from '../labels/labelRequests.ts';
import { getPhaseRoom } from '../phases/phaseRoom.ts';
import { type Packing, packTimeline } from './packSteps.ts';

export interface Room {
  /** The width for the arrows, in em. */
  readonly width: number;
  readonly zoom: number;
  readonly maxStretch: number;
  /**
   * Whether other rounds are drawn beside this one and have taken part of the width. A small
   * `width` then does not mean a small screen, so the labels do not switch to the narrow form that
   * is meant for phones.
   */
  readonly isBesideBands?: boolean;
}

interface Attempt extends Packing {
  readonly model: ArrowTimeline;
  readonly requests: readonly LabelRequest[];
  readonly width: number;
}

interface Choice {
  readonly detail: Detail;
  /**
   * The layout of only the events in focus, with labels as `detail` specifies. It is set only if
   * that layout is known to fit.
   */
  readonly focus?: Attempt | undefined;
}

/**
 * The fraction of the width that is kept for earlier events, to the left of the recent ones that
 * must stay visible. Labels wrap to two rows if the earlier events would otherwise get less.
 */
const PAST_SHARE = 0.3;
/**
 * If a round is narrower than this many em, as on a phone, its messages get the narrowest form of
 * label. This applies only to timelines that name each phase.
 */
const MIN_FULL_ROUND_WIDTH = 29;
/**
 * The number of most recent message labels that are kept when space is short, even if the timeline
 * must then cut off events that should stay visible.
 */
const MIN_LABELS = 3;
/**
 * A layout may be widened to move labels off arrows only until it reaches this multiple of the
 * available width.
 */
const MAX_WIDENED = 1.08;
/**
 * The factor by which the arrows may be squeezed together to fit. Beyond it, the timeline cuts off
 * even events that are in focus.
 */
const MAX_SQUEEZE = 1.35;

/**
 * Spaces the events along the horizontal axis so that each has space for its labels. The events
 * from the model's `focusStep` on should stay visible, so they get shorter and then fewer labels
 * until they fit. Earlier events get the remaining width, and the oldest are cut off.
 */
export function fitToLabels(whole: ArrowTimeline, lanes: LaneLayout, options: Room): Fit {
  const room = options.width / options.zoom;
  const isNarrow =
    whole.namesPhases === true && room < MIN_FULL_ROUND_WIDTH && !options.isBesideBands;
  const { arrowWidths, listPackedLabels } = getPhaseRoom(whole, lanes, room, isNarrow);
  function pack(firstStep: number, { form, omitted }: Detail, limit = Infinity): Attempt {
    const model = cutBefore(whole, firstStep);
    const requests = getLabelRequests(model, lanes, form, omitted);
    // Showing a phase's name matters more than extra width that only keeps a label off an arrow.
    const maxWidth = omitted && whole.namesPhases ? 0 : room * MAX_WIDENED;
    const packed = listPackedLabels(requests);
    const packing = packTimeline(model, packed, lanes, maxWidth, limit * MAX_WIDENED, arrowWidths);
    return { ...packing, model, requests, width: packing.end + packing.overhang };
  }

  const { focusStep, currentStep, arrows } = whole;
  const pointedStep = Math.min(
    currentStep,
    ...arrows.flatMap(({ focus, sent }) =>
      focus === 'pointed' || focus === 'evidence' ? sent.step : [],
    ),
    whole.keptStep ?? currentStep,
  );
  // The first step with something that is not pale. A message that arrives in the focus is drawn
  // from where it was sent.
  const start = Math.min(
    pointedStep,
    ...[...whole.notes, ...whole.markers].flatMap(({ at }) =>
      at.step >= (focusStep ?? 0) ? at.step : [],
    ),
    ...(whole.waits ?? []).flatMap(({ to, isPast }) => (isPast ? [] : to.step)),
    ...arrows.flatMap(({ focus, sent }) => (focus === 'past' ? [] : sent.step)),
  );
  const focusStart = Math.max(start, whole.firstStep);
  const pastWidth = start > whole.firstStep ? PAST_SHARE * room : 0;
  const forms: readonly LabelForm[] = isNarrow ? ['narrow'] : LABEL_FORMS;
  const { detail, focus }: Choice =
    focusStep === undefined
      ? { detail: { form: 'inline' } }
      : findDetail((one, limit) => pack(focusStart, one, limit), room, pastWidth, forms);
  const packFrom = (step: number): Attempt => (step === focusStart && focus) || pack(step, detail);

  const steps = getMoments(whole).flatMap(({ step }) =>
    step > whole.firstStep && step <= pointedStep ? step : [],
  );
  const getRoomFrom = (step: number): number =>
    room * (focusStep !== undefined && step >= start ? MAX_SQUEEZE : 1);
  const isMidMessage = (step: number): boolean =>
    arrows.some(({ sent, end }) => sent.step < step && end.step > step);
  let fit = packFrom(whole.firstStep);
  while (fit.width > getRoomFrom(fit.model.firstStep)) {
    const { model, width, xs } = fit;
    const later = steps.filter((step) => step > model.firstStep);
    const fitting = later.filter((step) => width - (xs.get(step) ?? 0) <= getRoomFrom(step));
    // The past is easier to read if it does not begin in the middle of a message.
    const next =
      fitting.find((step) => step <= start && !isMidMessage(step)) ?? fitting[0] ?? later.at(-1);
    if (next === undefined) break;
    // Without the past, the focus may need less room than it has taken.
    fit = packFrom(model.firstStep < start ? Math.min(next, start) : next);
  }

  const { model, requests, xs, labels, end } = fit;
  const overhang = whole.keepsRoomForLastLabel ? getFullOverhang(fit) : fit.overhang;
  const factor = Math.min(
    Math.max(1, options.width - overhang) / end,
    options.maxStretch * options.zoom,
  );
  const xOf: StepScale = (step) => factor * (xs.get(step) ?? 0);
  const { form, omitted } = detail;
  const spare = omitted
    ? getLabelRequests(model, lanes, form)
        .filter(({ key }) => omitted.has(key))
        .map((request) => ({ ...request, isOptional: true }))
    : [];
  return {
    model,
    requests: [...requests, ...spare],
    xOf,
    detail,
    reserved: factor >= 1 ? labels.filter(({ request }) => requests.includes(request)) : [],
  };
}

/**
 * Returns how far labels extend beyond the last event. A label to the right of the last arrow
 * counts with its full width, because a squeezed arrow is too steep for the label to fit under it.
 */
function getFullOverhang({ labels, xs, end, overhang }: Packing): number {
  const trailing = labels.filter(({ request, box }) => {
    const isRightOfArrow = request.kind === 'arrow' && box.align === 0 && !box.isAtEnd;
    return isRightOfArrow && xs.get(request.step) === end;
  });
  return Math.max(overhang, ...trailing.map(({ box }) => box.width));
}

/**
 * Chooses how detailed the labels can be so that the events that must stay visible fit into the
 * width `room`. It tries each of `forms`, longest first. If even the shortest is too wide, it omits
 * as few labels as possible.
 */
function findDetail(
  pack: (detail: Detail, limit: number) => Attempt,
  room: number,
  pastWidth: number,
  forms: readonly LabelForm[],
): Choice {
  let all: readonly LabelRequest[] = [];
  for (const form of forms) {
    const limit = form === 'inline' ? room - pastWidth : room;
    const focus = pack({ form }, limit);
    if (focus.width <= limit) return { detail: { form }, focus };
    all = focus.requests;
  }
  const requests = all.toSorted((a, b) => a.step - b.step);
  const normal = requests.filter(({ importance }) => importance === 'normal').slice(0, -MIN_LABELS);
  const dispensable = [...requests.filter(({ importance }) => importance === 'minor'), ...normal];
  // The phases' names are essential, and go only when nothing else is left.
  const phaseNames = PHASES.flatMap((category) =>
    requests.filter(({ isPhaseName, arrow }) => isPhaseName && arrow?.category === category),
  );
  const keys = [...dispensable, ...phaseNames].map(({ key }) => key);
  const omit = (count: number): Detail => ({
    form: forms.at(-1) as LabelForm,
    omitted: new Set(keys.slice(0, count)),
  });
  const attempts = new Map<number, Attempt>();
  const count = binarySearchFirst(keys.length, (count) => {
    const attempt = pack(omit(count), room);
    attempts.set(count, attempt);
    return attempt.width <= room;
  });
  return { detail: omit(count), focus: attempts.get(count) };
}
