/*
 * Finds one horizontal scale for the timelines of several consecutive slides. Each slide is laid
 * out by itself, and every event then gets the most space that any slide needs at that event.
 * Labels that are never shown together can therefore use the same space.
 */

import { min } from 'd3-array';
import type { LayoutOptions } from '../../diagrams/timeline/layout/axis/layoutOptions.ts';
import { packTimeline } from '../../diagrams/timeline/layout/axis/packSteps.ts';
import type { LaneLayout } from '../../diagrams/timeline/layout/geometry/geometry.ts';
import { cutBefore, getMoments } from '../../diagrams/timeline/layout/geometry/window.ts';
import type { Fit } from '../../diagrams/timeline/layout/labels/fit.ts';
import {
  getLabelRequests,
  type LabelForm,
} from '../../diagrams/timeline/layout/labels/labelRequests.ts';
import type { TimelineWait } from '../../diagrams/timeline/types/marks.ts';
import type { ArrowTimeline } from '../../diagrams/timeline/types/timelineModel.ts';

/** The smallest factor by which the timeline may be compressed horizontally to fit its width. */
const MIN_STRETCH = 0.95;
/**
 * The minimum horizontal distance between two events, in em. It keeps the events of different
 * slides in order.
 */
const MIN_STEP_GAP = 0.1;

const getWaitKey = ({ lane, from }: TimelineWait): string => `${lane} ${from.step}`;

/**
 * Lays out the timelines of consecutive slides so that each event has the same x position on all of
 * them. Returns one layout for each model, or null if together they are too wide.
 */
export function packPage(
  models: readonly ArrowTimeline[],
  firstStep: number,
  form: LabelForm,
  lanes: LaneLayout,
  { width, maxStretch }: LayoutOptions,
): readonly Fit[] | null {
  const inView = models.map((model) => cutBefore(model, firstStep));
  // A message in flight or a running timer already has the length that it will have in the end.
  const arrows = new Map(inView.flatMap((model) => model.arrows.map((one) => [one.id, one])));
  const waits = new Map(inView.flatMap(({ waits = [] }) => waits.map((w) => [getWaitKey(w), w])));
  const phases = new Map(inView.flatMap(({ phases = [] }) => phases.map((one) => [one.key, one])));
  const frames = inView.map((model) => ({
    ...model,
    arrows: model.arrows.map((one) => ({ ...one, end: arrows.get(one.id)?.end ?? one.end })),
    waits: (model.waits ?? []).map((one) => ({
      ...one,
      to: waits.get(getWaitKey(one))?.to ?? one.to,
    })),
  }));
  const packings = frames.map((frame) =>
    packTimeline(frame, getLabelRequests(frame, lanes, form), lanes, width, Infinity),
  );
  const last = frames.at(-1) as ArrowTimeline;
  const whole: ArrowTimeline = {
    ...last,
    arrows: [...arrows.values()],
    waits: [...waits.values()],
    notes: frames.flatMap(({ notes }) => notes),
    spans: frames.flatMap(({ spans }) => spans),
    phases: last.rounds ? last.phases : [...phases.values()],
    markers: frames.flatMap(({ markers }) => markers),
  };

  const xs = new Map<number, number>();
  // How far each frame's latest step is to the right of where it was packed.
  const shifts = packings.map(() => 0);
  let x = 0;
  for (const { step } of getMoments(whole)) {
    const own = packings.map((packing) => packing.xs.get(step));
    x = Math.max(x + MIN_STEP_GAP, ...own.map((at, i) => (at ?? -Infinity) + (shifts[i] ?? 0)));
    for (const [i, at] of own.entries()) if (at !== undefined) shifts[i] = x - at;
    xs.set(step, x);
  }
  const fitting = min(
    packings,
    ({ end, overhang }, i) => (width - overhang) / (end + (shifts[i] ?? 0)),
  );
  const stretch = Math.min(fitting ?? 0, maxStretch);
  if (stretch < MIN_STRETCH) return null;
  return packings.map(({ labels }) => ({
    model: whole,
    requests: [],
    reserved: stretch >= 1 ? labels : [],
    xOf: (step) => stretch * (xs.get(step) ?? 0),
    left: 0,
    detail: { form },
  }));
}
