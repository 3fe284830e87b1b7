/*
 * Turns a timeline's model into positions, all in em. It divides the width between the columns and
 * the arrows, and then places the arrows' labels:
 *
 *   names | columns                  | gutter | arrows
 *   S1    | [0] [1] [crashed]        | C1     | request, prepare, promise, …
 *         | columns/layoutColumns.ts |        | fitToPlan.ts, fitToLabels.ts, placement.ts
 *
 * Ballots and Instances have no arrows, so their columns get the whole width.
 */

import { bisectLeft } from 'd3-array';
import { type ScaleBand, type ScaleLinear, scaleLinear } from 'd3-scale';
import { type Box, clamp } from '../../../lib/geometry';
import { abbreviateColumns, THREE_ROW_PLOT } from '../columns/abbreviateColumns';
import { createColumnLaneScale } from '../columns/columnLanes';
import { findColumnStepAt } from '../columns/findColumnTarget';
import {
  type ColumnsLayout,
  FOOTER_ROOM,
  HEADING_ROOM,
  isTopic,
  layoutColumns,
  measureColumns,
  NARROW_GAP,
  NARROW_PLOT,
} from '../columns/layoutColumns';
import { getTextWidth } from '../textWidth';
import { type Fit, MIN_FULL_ROUND_WIDTH } from './fitToLabels';
import { fitToPlan } from './fitToPlan';
import {
  createLaneScale,
  LANE_MARGIN,
  type LaneLayout,
  LINE_HEIGHT,
  layoutLanes,
  MIN_BOTTOM_MARGIN,
} from './geometry';
import type { StepScale } from './labelCandidates';
import { getArrowRequest, getLabelRequests, type LabelRequest } from './labelRequests';
import type { TimelineModel } from './model';
import { moveCrosses } from './moveCrosses';
import {
  findPosition,
  type PlacedArrow,
  type PlacedLabel,
  placeArrow,
  placeLabels,
} from './placement';
import { movePhase, omitRepeatedLabels, type PlacedPhase, placePhases } from './placePhases';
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
  /** A switch leads to the other pictures, so columns fill the width and use a round's rows. */
  readonly isSwitchable?: boolean;
  /** The room left of the plot, where the lanes have their names. */
  readonly nameWidth?: number;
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
  /** Empty if the round has no headings. */
  readonly phases: readonly PlacedPhase[];
  /** The width of the plot. */
  readonly width: number;
  /** Null if the model has none, or if the arrows leave no room for them. */
  readonly columns: ColumnsLayout | null;
  /** Where the arrows begin. */
  readonly left: number;
  /** The room between the columns and the arrows. */
  readonly gutter: number;
  /** The title's place. */
  readonly title: Box | null;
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

/** Between the columns and the arrows, where the clients' lanes have their names. */
const CLIENT_NAME_WIDTH = 2.3;
const MIN_GUTTER = 0.8;
/** A round that has only begun keeps this much room to grow into. */
const MIN_ROUND_WIDTH = 21;
/** Enough for the decision with which a server catches up. */
const MIN_ARROWS_WIDTH = 9;
/** With the gutter, about five columns, and a fold with two. */
const MAX_SHORT_HISTORY = 19;
const FOLDED_HISTORY = 11.5;
/** With the gutter, a short catch-up between two folds, a long one, one with a label for its holes, and all that the arrows can spare. */
const TOPIC_SHARES = [15, 19, 24, Infinity];

export function layoutTimeline(given: TimelineModel, options: LayoutOptions): TimelineLayout {
  const worded = abbreviateIfCrowded(given, options.width);
  const whole = options.spacing === 'even' ? moveCursorToFootnote(worded) : worded;
  const scale = options.laneScale ?? createOwnLaneScale(whole, options);
  const lanes = layoutLanes(whole.lanes, options.height, scale);
  const { fit, columns } = divideWidth(whole, lanes, options);
  const { model, left } = fit;
  const gutter = columns ? getGutter(model) : 0;
  const title = placeTitle(model, left);

  // The labels are placed as if the arrows began at 0, and then moved along with them.
  const drawnXOf =
    options.spacing === 'even' ? moveCrosses(fit, lanes, options.width - left) : fit.xOf;
  const unmoved = model.arrows.map((arrow) => placeArrow(arrow, drawnXOf, lanes));
  const headingRoom = { x1: title?.width ?? 0, x2: options.width - left };
  const phases = options.spacing === 'even' ? placePhases(fit, lanes, headingRoom) : [];
  const phaseTexts = phases.flatMap(({ heading, tally }) => [heading, tally]);
  const area = {
    arrows: unmoved,
    markerXs: model.markers.map(({ at }) => fit.xOf(at.step)),
    blocked: title ? [{ ...title, x: title.x - left }, ...phaseTexts] : phaseTexts,
    width: options.width - left + 0.01,
    height: lanes.bottom,
    avoidsNeighbours: true,
    hasFocus: model.focusStep !== undefined,
  };
  const { requests, reserved } = omitRepeatedLabels(fit, phases, lanes);
  const labels = placeLabels(requests, reserved, drawnXOf, area);
  const move = (label: PlacedLabel): PlacedLabel => ({
    ...label,
    box: { ...label.box, x: label.box.x + left },
  });
  const xOf: StepScale = (step) => left + fit.xOf(step);
  const moments = getMoments(model);
  return {
    model,
    lanes,
    arrows: unmoved.map((placed) => ({ ...placed, x1: placed.x1 + left, x2: placed.x2 + left })),
    labels: labels.map(move),
    ticks: options.spacing === 'time' ? getTimeTicks(model, options) : getStepTicks(model, xOf),
    phases: phases.map((placed) => movePhase(placed, (x) => x + left)),
    width: options.width,
    columns,
    left,
    gutter,
    title,
    xOf,
    getEdgeAfter(step) {
      const last = moments.findLast((moment) => moment.step <= step);
      if (last) return xOf(last.step) + DOT_ROOM;
      return columns?.columns.findLast(({ column }) => column.firstStep <= step)?.x2 ?? 0;
    },
    placeExtraLabels(ids) {
      const all = [...labels];
      for (const arrow of model.arrows.filter(({ id }) => ids.includes(id))) {
        const request = getArrowRequest(arrow, arrow.lines, lanes, 'inline');
        const position = findPosition(request, drawnXOf, { ...area, labels: all });
        if (position) all.push(position);
      }
      return all.slice(labels.length).map(move);
    },
    findStepAt(x) {
      if (!columns || x >= left)
        return moments.findLast(({ step }) => xOf(step) <= x)?.step ?? null;
      // Right of everything that has happened is the present.
      const isPresent =
        model.hasOnlyColumns && x > (columns.columns.at(-1)?.x ?? 0) && !model.columns?.pannedBy;
      return isPresent ? model.currentStep : findColumnStepAt(columns, x);
    },
  };
}

function abbreviateIfCrowded(model: TimelineModel, width: number): TimelineModel {
  const { columns, hasOnlyColumns } = model;
  return columns && hasOnlyColumns
    ? { ...model, columns: abbreviateColumns(columns, width) }
    : model;
}

/** Columns beside arrows need room for their footers, and for their headings unless a client's lane gives it. */
function createOwnLaneScale(
  { columns, lanes, hasOnlyColumns }: TimelineModel,
  { width, height }: LayoutOptions,
): ScaleBand<number> {
  if (hasOnlyColumns)
    return createColumnLaneScale(
      lanes.map(({ id }) => id),
      height,
      columns,
      width < THREE_ROW_PLOT,
    );
  if (!columns || width < NARROW_PLOT) return createLaneScale(lanes, height);
  const top = lanes.some(({ isClient }) => isClient) ? 0 : HEADING_ROOM - LANE_MARGIN;
  return createLaneScale(lanes, height, { top, bottom: FOOTER_ROOM - MIN_BOTTOM_MARGIN });
}

const getGutter = ({ lanes }: TimelineModel): number =>
  lanes.some(({ isClient }) => isClient) ? CLIENT_NAME_WIDTH : MIN_GUTTER;

type ArrowsFit = Omit<Fit, 'detail'>;

/** The arrows take what their labels need, and the columns get the rest. */
function divideWidth(
  whole: TimelineModel,
  lanes: LaneLayout,
  options: LayoutOptions,
): { readonly fit: ArrowsFit; readonly columns: ColumnsLayout | null } {
  const { width, height, nameWidth = 0 } = options;
  const servers = whole.lanes.flatMap(({ id, isClient }) => (isClient ? [] : id));
  const isWholePlot = whole.hasOnlyColumns ?? false;
  const placeColumns = (room: number, stretchEnd: number): ColumnsLayout | null =>
    whole.columns
      ? layoutColumns(whole.columns, lanes, {
          width: room,
          stretchEnd,
          plotWidth: width,
          isWholePlot,
          fillsPlot: isWholePlot && options.isSwitchable === true,
          height,
          nameWidth,
          servers,
        })
      : null;
  if (isWholePlot) {
    const fit = { model: whole, requests: [], reserved: [], xOf: () => 0, left: width };
    return { fit, columns: placeColumns(width, width) };
  }

  const isPacked =
    options.spacing === 'even' &&
    options.zoom > 0 &&
    getMoments(whole).length <= MAX_LABELLED_STEPS;
  if (!isPacked) return { fit: fitLinearly(whole, lanes, options), columns: null };
  const gutter = getGutter(whole);
  // The plan knows the columns that are still to come, so the arrows need not move for them.
  const wanted = (whole.plan ?? whole).columns;
  // On a phone the arrows need the whole width, and the columns' rows would take their height.
  if (wanted?.columns.length && (options.laneScale || width >= NARROW_PLOT)) {
    const hasRound = (whole.plan ?? whole).arrows.some(({ category }) =>
      ['request', 'prepare', 'accept'].includes(category),
    );
    const wantedLeft = clamp(
      width - (hasRound ? MIN_ROUND_WIDTH : MIN_ARROWS_WIDTH),
      0,
      measureColumns(wanted) + gutter + MIN_GUTTER,
    );
    const fit = fitToPlan(whole, lanes, { ...options, wantedLeft });
    const columns = placeColumns(fit.left - gutter, fit.left);
    const fitBeside = (left: number): Fit =>
      fitToPlan(whole, lanes, {
        ...options,
        width: width - left,
        wantedLeft: 0,
        isRemainder: true,
      });
    // A few fixed shares let the arrows stay in place while the column grows.
    const lacksTopic = whole.columns?.columns.some(isTopic) && !showsTopic(columns);
    for (const share of lacksTopic ? TOPIC_SHARES : []) {
      const left = Math.min(share, width - MIN_ARROWS_WIDTH);
      const beside = placeColumns(left - gutter, left);
      if (beside && showsTopic(beside))
        return {
          fit: omitRepeatedSpanNames({ ...fitBeside(left), left }, beside),
          columns: beside,
        };
    }
    // A short history, or one that the caption cites, is worth shorter labels, as long as the round keeps all of them.
    const isWorthRoom =
      wantedLeft <= MAX_SHORT_HISTORY ||
      wanted.columns.some((column) => column.importance === 'cited' || isTopic(column));
    const mayGainColumns = isWorthRoom && columns?.folds.length !== 0;
    // A leader's round has the heading of only one phase.
    const hasOnePhase = (whole.plan ?? whole).phases?.length === 1;
    const minRest =
      hasOnePhase && width >= MIN_FULL_ROUND_WIDTH ? MIN_ROUND_WIDTH : MIN_FULL_ROUND_WIDTH;
    for (const share of mayGainColumns
      ? [measureColumns(wanted, NARROW_GAP) + gutter, FOLDED_HISTORY]
      : []) {
      const rest = Math.max(minRest, width - Math.min(share, wantedLeft));
      const left = width - rest;
      const beside = placeColumns(left - gutter, left);
      if (!beside || beside.columns.length <= (columns?.columns.length ?? 0)) break;
      if (showsTopic(columns) && !showsTopic(beside)) break;
      const tight = fitBeside(left);
      const isWhole =
        !tight.detail.omitted?.size &&
        tight.detail.form !== 'narrow' &&
        tight.model.firstStep <= fit.model.firstStep;
      if (isWhole)
        return { fit: omitRepeatedSpanNames({ ...tight, left }, beside), columns: beside };
    }
    if (columns) return { fit: omitRepeatedSpanNames(fit, columns), columns };
  }
  return { fit: fitToPlan(whole, lanes, { ...options, wantedLeft: 0 }), columns: null };
}

const showsTopic = (layout: ColumnsLayout | null): boolean =>
  layout?.columns.some(({ column }) => isTopic(column)) ?? false;

/** A crash, a hole or a leader that a column in view has named needs no second name among the arrows. */
function omitRepeatedSpanNames(fit: ArrowsFit, { stretches, folds }: ColumnsLayout): ArrowsFit {
  const firstInView = folds.at(-1)?.x2 ?? 0;
  function isRepeated({ note }: LabelRequest): boolean {
    const span = note?.span;
    if (!span || span.from.step >= fit.model.firstStep) return false;
    return stretches.some(
      ({ lane, kind, x1, to }) =>
        lane === span.lane && kind === span.kind && to === null && x1 > firstInView,
    );
  }
  return {
    ...fit,
    requests: fit.requests.filter((request) => !isRepeated(request)),
    reserved: fit.reserved.filter(({ request }) => !isRepeated(request)),
  };
}

function placeTitle({ title }: TimelineModel, x: number): Box | null {
  return title ? { x, y: 0, width: getTextWidth(title) + 1, height: LINE_HEIGHT } : null;
}

/** Shows the whole model, and only those labels that find room. */
function fitLinearly(whole: TimelineModel, lanes: LaneLayout, options: LayoutOptions): ArrowsFit {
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
  return { model, requests, xOf, reserved: [], left: 0 };
}

function moveCursorToFootnote(model: TimelineModel): TimelineModel {
  const markers = model.markers.filter(({ kind }) => kind !== 'cursor');
  if (model.labelsSteps || markers.length === model.markers.length) return model;
  const hasHeld = model.arrows.some(({ awaitsRelease }) => awaitsRelease);
  const key = hasHeld ? 'dotted: in flight or held' : 'dotted: in flight';
  const footnote = [key, model.footnote].filter(Boolean).join(' · ');
  return { ...model, markers, footnote };
}

function getTimeScale(
  model: TimelineModel,
  { timeRange, width }: LayoutOptions,
): ScaleLinear<number, number> {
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
  const times = scale.ticks(options.width / TICK_GAP);
  return times.map((ms) => ({ x: scale(ms), text: `${ms} ms` }));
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
