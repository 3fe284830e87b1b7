/*
 * Keeps a lesson's arrows still. Fitting each slide by itself would move all arrows on every press,
 * so consecutive slides share a page: one window and one scale, to which each of them only adds.
 *
 *   slide 1   prepare promise
 *   slide 2   prepare promise   accept accepted
 *   slide 3   request   prepare                      a new page, since the first is full
 *
 * A page takes slides for as long as each of them keeps the labels that it would have by itself.
 */

import { cross, min } from 'd3-array';
import type { Scenario } from '#engine/scenario/format/index';
import type { SlideStop } from '#engine/session/lesson/slideOptions';
import { segmentCrossesBox } from '#lib/geometry';
import { hasCategoryTrait } from '#protocols/shared/categoryTraits';
import { followPlan } from '../../diagrams/timeline/layout/axis/fitToPlan.ts';
import type {
  FitToPage,
  LayoutOptions,
} from '../../diagrams/timeline/layout/axis/layoutOptions.ts';
import {
  getPhaseSpans,
  getTitleSpans,
  listRoundsInView,
} from '../../diagrams/timeline/layout/bands/roundSpans.ts';
import type { LaneLayout } from '../../diagrams/timeline/layout/geometry/geometry.ts';
import { cutBefore } from '../../diagrams/timeline/layout/geometry/window.ts';
import type { Fit } from '../../diagrams/timeline/layout/labels/fit.ts';
import type { LabelRequest } from '../../diagrams/timeline/layout/labels/labelRequests.ts';
import { STRONG_ARROW_COST } from '../../diagrams/timeline/layout/labels/placement.ts';
import type { ArrowLayout } from '../../diagrams/timeline/layout/layout.ts';
import { layoutArrows } from '../../diagrams/timeline/layout/layoutArrows.ts';
import { findChoosingPhase } from '../../diagrams/timeline/layout/phases/placePhases.ts';
import type { TimelineSource } from '../../diagrams/timeline/model/selection/timelineSource.ts';
import type { ArrowTimeline } from '../../diagrams/timeline/types/timelineModel.ts';
import { packPage } from './packPage.ts';
import { type Frame, getRunFrames, type ScriptedFrame } from './runFrames.ts';
import { buildSlideArrows } from './slideTimeline.ts';

/**
 * The cached timeline inputs for each slide of a scenario, with the layouts computed so far for
 * each diagram size.
 */
interface Run {
  /**
   * Identifies the settings that the cached labels depend on: the vocabulary, and whether the
   * screen is a phone.
   */
  readonly key: string;
  readonly frames: readonly ScriptedFrame[];
  readonly plansBySize: Map<string, Map<Frame, Fit | null>>;
}

/**
 * The number of diagram sizes above which the layout cache is cleared. Resizing a window would
 * otherwise leave layouts behind for every size.
 */
const MAX_SIZES = 4;

/**
 * The most Paxos rounds with titles that can be in one timeline layout, which consecutive slides
 * share. With a third round, none would have space for its phase headings.
 */
const MAX_ROUNDS = 2;

const FORMS = ['inline', 'stacked'] as const;

/** One slide of a page, measured at a given size. */
interface Member {
  /**
   * The slide's timeline from the start of the run, so that it can be cut wherever the shared
   * layout begins.
   */
  readonly model: ArrowTimeline;
  /**
   * The earliest event that this slide needs to show. Consecutive slides can share one layout of the
   * timeline, but only if that layout begins at or before this event.
   */
  readonly neededStep: number;
  /**
   * The event at which this slide's timeline begins if it shares its layout with no other slide.
   */
  readonly ownStep: number;
  readonly labels: readonly LabelRequest[];
  readonly coveringCount: number;
  readonly headingCount: number;
}

const build = (frame: Frame, isPhone: boolean, firstStep?: number): ArrowTimeline => {
  const { source, focusStep, options, highlight } = frame;
  return buildSlideArrows(source, focusStep, options, highlight, null, isPhone, firstStep);
};

const RUNS = new WeakMap<Scenario, Run>();

function getRun({ scenario, vocabulary }: TimelineSource, isPhone: boolean): Run {
  const key = [vocabulary, isPhone].join();
  const known = RUNS.get(scenario);
  if (known?.key === key) return known;
  const run = { key, frames: getRunFrames(scenario, vocabulary), plansBySize: new Map() };
  RUNS.set(scenario, run);
  return run;
}

/**
 * Returns a function that lays out a slide's timeline with the positions of its page. Returns
 * undefined if the run is between two slides.
 * @param shown the slide's timeline inputs as they are on screen, which the editor may have changed
 */
export function findPage(
  { slide, question = null }: SlideStop,
  shown: Frame,
  isPhone: boolean,
): FitToPage | undefined {
  const { frames, plansBySize } = getRun(shown.source, isPhone);
  const frame = frames.find((one) => one.slide === slide && one.question === question);
  if (frame?.source.eventIndex !== shown.source.eventIndex) return undefined;
  // If only the user has switched this slide to a timeline, the slide has no settings for it, so
  // show all that fits.
  if (!frame.options.diagrams.includes('timeline')) return undefined;
  return (own, lanes, options) => {
    // Planning lays out the page's frames, which must not ask for their page in turn.
    const room = { ...options, fitToPage: undefined };
    const size = [room.width, room.height, lanes.gap, lanes.bottom].join();
    const plans = plansBySize.get(size) ?? new Map<Frame, Fit | null>();
    if (plansBySize.size > MAX_SIZES) plansBySize.clear();
    plansBySize.set(size, plans);
    let rest = getNeighbours(frames, frame).filter((one) => !plans.has(one));
    while (!plans.has(frame)) {
      const page = fillPage(rest, isPhone, lanes, room);
      for (const [i, plan] of page.entries()) plans.set(rest[i] as Frame, plan);
      rest = rest.slice(page.length);
    }
    const plan = plans.get(frame);
    if (!plan) return null;
    const model = { ...build(shown, isPhone, 0), lanes: own.lanes, plan: plan.model };
    return followPlan(model, plan, lanes, room.width);
  };
}

/**
 * Returns the consecutive slides around `frame` that could share its timeline layout, because they
 * show the same diagrams. A slide that hides earlier events starts a new group.
 */
function getNeighbours(frames: readonly ScriptedFrame[], frame: ScriptedFrame): ScriptedFrame[] {
  const getKind = ({ options }: Frame): string => [options.diagrams, options.picture].join();
  const beginsAnew = (one: Frame, i: number): boolean => {
    const before = frames[i - 1];
    if (!before || getKind(before) !== getKind(one)) return true;
    return !one.options.showsPast && before.focusStep !== one.focusStep;
  };
  const index = frames.indexOf(frame);
  const end = frames.findIndex((one, i) => i > index && beginsAnew(one, i));
  const start = frames.findLastIndex((one, i) => i <= index && beginsAnew(one, i));
  return frames.slice(start, end < 0 ? undefined : end);
}

/**
 * Takes as many of the first slides as can share one timeline layout, and returns the layout for
 * each. A slide that shares with no other gets null, unless its timeline has titled Paxos rounds
 * that need extra width.
 */
function fillPage(
  frames: readonly Frame[],
  isPhone: boolean,
  lanes: LaneLayout,
  room: LayoutOptions,
): readonly (Fit | null)[] {
  const members: Member[] = [];
  let page: readonly (Fit | null)[] = [null];
  for (const frame of frames) {
    members.push(measure(frame, isPhone, room));
    const isAlone = members.length === 1;
    if (isAlone && !members[0]?.model.rounds) continue;
    const longer = planPage(members, lanes, room);
    if (!longer && !isAlone) break;
    page = longer ?? page;
  }
  return page;
}

function measure(frame: Frame, isPhone: boolean, room: LayoutOptions): Member {
  const own = build(frame, isPhone);
  const { rounds, ...unnamed } = own;
  // Round titles must not displace a label, so count the labels without them. Phase headings that
  // the slide explicitly asks for stay.
  const canOmitPhases = rounds !== undefined && !frame.options.showsPhases;
  const alone = layoutArrows(canOmitPhases ? { ...unnamed, phases: [] } : own, room);
  const model = build(frame, isPhone, 0);
  const labels = alone.labels
    .map(({ request }) => request)
    .filter(({ note, step }) => !note || step >= frame.focusStep);
  const firstLabelled = min(
    labels,
    ({ arrow, wait, step }) => (arrow?.sent ?? wait?.from)?.step ?? step,
  );
  const neededStep = Math.min(
    frame.focusStep,
    firstLabelled ?? Infinity,
    model.keptStep ?? Infinity,
  );
  return {
    model,
    neededStep: Math.max(alone.model.firstStep, findPhaseStart(model, neededStep)),
    ownStep: alone.model.firstStep,
    labels,
    coveringCount: countCovering(alone),
    headingCount: alone.phases.length,
  };
}

/**
 * Moves a timeline's first event back from `step` if necessary, so that no reply is drawn without
 * the prepare or accept that it answers.
 */
function findPhaseStart({ arrows }: ArrowTimeline, step: number): number {
  const answered = arrows.filter(({ from, to, sent, end, category }) => {
    const isOpen = sent.step < step && hasCategoryTrait(category, 'phaseRequest');
    const isReply = (one: (typeof arrows)[number]): boolean =>
      one.sent.step === end.step && one.from === to && one.to === from;
    return isOpen && arrows.some((one) => isReply(one) && one.sent.step >= step);
  });
  return min(answered, ({ sent }) => sent.step) ?? step;
}

/**
 * Counts the labels that overlap an arrow other than their own, or that could be mistaken for
 * another arrow's label.
 */
const countCovering = ({ labels, arrows }: ArrowLayout): number =>
  labels.filter(
    ({ request, box, cost }) =>
      cost >= STRONG_ARROW_COST ||
      arrows.some((one) => one.arrow !== request.arrow && segmentCrossesBox(one, box)),
  ).length;

/**
 * Returns variants of the timeline models to try, from the most spacious to the least: with space
 * for the last round's phase headings, with space only for the round titles, and with neither. That
 * space is given up before any arrow or label is.
 */
function listSpacings(
  models: readonly ArrowTimeline[],
  firstStep: number,
): (readonly ArrowTimeline[])[] {
  if (!models[0]?.rounds) return [models];
  const forPhases = getPhaseSpans(cutBefore(models.at(-1) as ArrowTimeline, firstStep));
  const titled = models.map((model) => ({
    ...model,
    minSpans: getTitleSpans(cutBefore(model, firstStep)),
  }));
  const phased = titled.map((model) => ({ ...model, minSpans: [...model.minSpans, ...forPhases] }));
  const omitPhases = (model: ArrowTimeline): ArrowTimeline => ({ ...model, phases: [] });
  return [phased, titled.map(omitPhases), models.map(omitPhases)];
}

/**
 * Returns one shared timeline layout for a group of consecutive slides, as an entry for each slide.
 * Returns null if they do not fit together without losing labels.
 */
function planPage(
  members: readonly Member[],
  lanes: LaneLayout,
  room: LayoutOptions,
): readonly Fit[] | null {
  const isAlone = members.length === 1;
  const firstStep = Math.min(...members.map((one) => (isAlone ? one.ownStep : one.neededStep)));
  const models = members.map(({ model }) => model);
  const hasTooManyRounds = (model: ArrowTimeline): boolean =>
    listRoundsInView(cutBefore(model, firstStep)).length > MAX_ROUNDS;
  if (!isAlone && models[0]?.rounds && models.some(hasTooManyRounds)) return null;
  const keepsLabels = (plan: Fit, i: number): boolean => {
    const { model, labels, coveringCount, headingCount } = members[i] as Member;
    const fitToPage = () => followPlan({ ...model, plan: plan.model }, plan, lanes, room.width);
    const placed = layoutArrows(model, { ...room, fitToPage });
    const phases = placed.phases.map(({ phase }) => phase);
    const isShown = ({ key, note }: LabelRequest): boolean =>
      placed.labels.some(({ request }) => request.key === key) ||
      (note !== undefined && findChoosingPhase(note, phases) !== undefined);
    return (
      countCovering(placed) <= coveringCount &&
      placed.phases.length >= headingCount &&
      labels.every(isShown)
    );
  };
  for (const [spaced, form] of cross(listSpacings(models, firstStep), FORMS)) {
    const plans = packPage(spaced, firstStep, form, lanes, room);
    if (plans?.every(keepsLabels)) return plans;
  }
  return null;
}
