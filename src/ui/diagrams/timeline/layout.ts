import { bisectLeft } from 'd3-array';
import { type ScaleBand, scaleLinear } from 'd3-scale';
import { getTextWidth } from '../textWidth';
import { fitContest } from './fitContest';
import { fitToPlan } from './fitToPlan';
import { createMarkedLaneScale, type LaneLayout, layoutLanes } from './geometry';
import type { StepScale } from './labelCandidates';
import { getArrowRequest, getLabelRequests } from './labelRequests';
import type { TimelineModel } from './model';
import {
  findPosition,
  type PlacedArrow,
  type PlacedLabel,
  placeArrow,
  placeLabels,
} from './placement';
import { cutBefore, getAllMoments, getMoments } from './window';

/** `even` gives each event the room that its labels need; `time` is to scale. */
export type Spacing = 'even' | 'time';

export interface LayoutOptions {
  /** The size of the plot, in em. */
  readonly width: number;
  readonly height: number;
  readonly spacing: Spacing;
  /** Below 1, more events fit than have room for their labels. */
  readonly zoom: number;
  /** How far a few events may be spread to fill the width. */
  readonly maxStretch: number;
  /** Puts the lanes where another diagram has its rows. */
  readonly laneScale?: ScaleBand<number> | undefined;
  /** Fixes the axis of `time` spacing. */
  readonly timeRange?: readonly [from: number, to: number] | undefined;
}

export interface TimelineLayout {
  /** The part of the model that is in view. */
  readonly model: TimelineModel;
  readonly lanes: LaneLayout;
  readonly arrows: readonly PlacedArrow[];
  readonly labels: readonly PlacedLabel[];
  readonly ticks: readonly Tick[];
  readonly xOf: StepScale;
  /** Where the steps up to this one end. */
  getEdgeAfter(step: number): number;
  /** The labels of arrows that have none, as far as they find a free place. */
  placeExtraLabels(ids: readonly number[]): readonly PlacedLabel[];
  /** The last step at or left of `x`. */
  findStepAt(x: number): number | null;
}

interface Tick {
  readonly x: number;
  readonly text: string;
}

/** With more steps than this, labels of messages would be unreadable. */
const MAX_LABELLED_STEPS = 250;
const DOT_ROOM = 0.5;

export function layoutTimeline(given: TimelineModel, options: LayoutOptions): TimelineLayout {
  const whole = options.spacing === 'even' ? moveCursorToFootnote(given) : given;
  const scale =
    options.laneScale ?? (whole.contest && createMarkedLaneScale(whole.lanes, options.height));
  const lanes = layoutLanes(whole.lanes, options.height, scale);
  const marked = whole.contest && fitContest(whole, lanes, options.width);
  const { model, arrows, labels, xOf } = marked ?? fitMessages(whole, lanes, options);
  const area = getLabelArea({ model, arrows, xOf }, lanes, options);
  const moments = getMoments(model);
  return {
    model,
    lanes,
    arrows,
    labels,
    ticks: options.spacing === 'time' ? getTimeTicks(model, options) : getStepTicks(model, xOf),
    xOf,
    getEdgeAfter(step) {
      const last = moments.findLast((moment) => moment.step <= step);
      return last ? xOf(last.step) + DOT_ROOM : 0;
    },
    placeExtraLabels(ids) {
      const all = [...labels];
      for (const arrow of model.arrows.filter(({ id }) => ids.includes(id))) {
        const request = getArrowRequest(arrow, arrow.lines, lanes, 'inline');
        const position = findPosition(request, xOf, { ...area, labels: all });
        if (position) all.push(position);
      }
      return all.slice(labels.length);
    },
    findStepAt: (x) => moments.findLast(({ step }) => xOf(step) <= x)?.step ?? null,
  };
}

/** Lays out a timeline whose story is told by the labels of its messages. */
function fitMessages(
  whole: TimelineModel,
  lanes: LaneLayout,
  options: LayoutOptions,
): Pick<TimelineLayout, 'model' | 'arrows' | 'labels' | 'xOf'> {
  const isPacked =
    options.spacing === 'even' &&
    options.zoom > 0 &&
    getMoments(whole).length <= MAX_LABELLED_STEPS;
  const fitSteps = isPacked ? fitToPlan : fitLinearly;
  const { model, requests, reserved, xOf } = fitSteps(whole, lanes, options);
  const arrows = model.arrows.map((arrow) => placeArrow(arrow, xOf, lanes));
  const labels = placeLabels(
    requests,
    reserved,
    xOf,
    getLabelArea({ model, arrows, xOf }, lanes, options),
  );
  return { model, arrows, labels, xOf };
}

function getLabelArea(
  { model, arrows, xOf }: Pick<TimelineLayout, 'model' | 'arrows' | 'xOf'>,
  lanes: LaneLayout,
  options: LayoutOptions,
): Parameters<typeof placeLabels>[3] {
  return {
    arrows,
    markerXs: model.markers.map(({ at }) => xOf(at.step)),
    width: options.width + 0.01,
    height: lanes.bottom,
    avoidsNeighbours: true,
    hasFocus: model.focusStep !== undefined,
  };
}

/** Shows the whole model, and only those labels that find room. */
function fitLinearly(whole: TimelineModel, lanes: LaneLayout, options: LayoutOptions) {
  const model = cutBefore(whole, whole.firstStep);
  const moments = getMoments(model);
  const steps = moments.map(({ step }) => step);
  const times = new Map(getAllMoments(model).map(({ step, time }) => [step, time]));
  const timeScale = getTimeScale(model, options);
  const stepScale = scaleLinear([-1, steps.length], [0, options.width]);
  const xOf: StepScale =
    options.spacing === 'time'
      ? (step) => timeScale(times.get(step) ?? 0)
      : (step) => stepScale(bisectLeft(steps, step));
  const requests = getLabelRequests({ ...model, slotNaming: undefined }, lanes, 'inline').filter(
    ({ arrow }) => !arrow || arrow.focus === 'evidence' || steps.length <= MAX_LABELLED_STEPS,
  );
  return { model, requests, xOf, reserved: [] };
}

function moveCursorToFootnote(model: TimelineModel): TimelineModel {
  const markers = model.markers.filter(({ kind }) => kind !== 'cursor');
  if (model.labelsSteps || markers.length === model.markers.length) return model;
  const footnote = ['dotted: in flight', model.footnote].filter(Boolean).join(' · ');
  return { ...model, markers, footnote };
}

function getTimeScale(model: TimelineModel, { timeRange, width }: LayoutOptions) {
  const times = getMoments(model)
    .map(({ time }) => time)
    .filter(Number.isFinite);
  const [from, to] = timeRange ?? [times[0] ?? 0, Math.max(0, ...times)];
  return scaleLinear([from, Math.max(to, from + 1)], [1, width - 1]).clamp(true);
}

const TICK_GAP = 7;

const formatTime = (ms: number): string =>
  ms >= 10_000
    ? `${Math.round(ms / 10) / 100} s`
    : `${ms >= 100 ? Math.round(ms) : Math.round(ms * 10) / 10} ms`;

function getTimeTicks(model: TimelineModel, options: LayoutOptions): Tick[] {
  const scale = getTimeScale(model, options);
  return scale.ticks(options.width / TICK_GAP).map((ms) => ({ x: scale(ms), text: `${ms} ms` }));
}

/** Labels the steps at which time has advanced, as far as there is room. */
function getStepTicks(model: TimelineModel, xOf: StepScale): Tick[] {
  if (!model.labelsSteps) return [];
  const beginsEarlier = model.arrows.some(({ sent }) => sent.step < model.firstStep);
  const ticks: Tick[] = beginsEarlier ? [{ x: 0.3, text: 'earlier' }] : [];
  for (const { step, time, label = formatTime(time) } of getMoments(model)) {
    const last = ticks.at(-1);
    const x = xOf(step);
    const hasRoom = !last || x > last.x + getTextWidth(last.text) + 2;
    if (label && label !== last?.text && hasRoom) ticks.push({ x, text: label });
  }
  // In a run that is stepped by hand, time may stand still.
  return ticks.length > 1 || beginsEarlier ? ticks : [];
}
