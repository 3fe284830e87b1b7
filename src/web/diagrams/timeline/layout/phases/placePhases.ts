/*
 * Gives each phase of a round a bracket above the lanes, a heading at its proposer and a tally
 * below the lanes. They take no width from the arrows:
 *
 *        ┌── Phase 1 ─────┐┌── Phase 2 ─────┐
 *        prepare 1.S1      accept 1.S1 a=x
 *   S1   \        /        \
 *   S2    \______/          \
 *        ●●○ majority      ●○○ needs 1 more
 */

import { max } from 'd3-array';
import { type Box, clamp } from '#lib/geometry';
import {
  getParts,
  type Label,
  type TimelineArrow,
  type TimelineNote,
  type TimelinePhase,
} from '../../types/marks.ts';
import { DOT_SPACING, describeBriefShortfall, describeShortfall } from '../../types/tally.ts';
import { getLabelWidth, type LaneLayout, LINE_HEIGHT } from '../geometry/geometry.ts';
import type { Fit } from '../labels/fit.ts';
import { getArrowRequest, getNoteRequest, type LabelRequest } from '../labels/labelRequests.ts';
import type { Extent, PhaseExtent } from './extents.ts';
import { getBracketBox, getPhaseName, type PlacedBracket, placeBrackets } from './placeBrackets.ts';
import { type PlacedHeading, placeHeadings } from './placeHeadings.ts';

export interface PlacedPhase extends PhaseExtent, PlacedHeading {
  /**
   * The phase's name, written before its vote count. It is empty unless the diagram is too low for
   * the brackets that normally name the phases.
   */
  readonly tallyName: Label;
  readonly hasBriefTally: boolean;
  /**
   * The box of the phase's vote count. It is wide enough for the longest result text, so that its
   * dots never move.
   */
  readonly tally: Box;
}

export interface PlacedRound {
  readonly phases: readonly PlacedPhase[];
  readonly brackets: readonly PlacedBracket[];
}

export const TALLY_GAP = 0.15;
/** The least gap between two phases' vote counts, which would otherwise be read as one. */
const GAP = 0.8;
/**
 * The minimum distance, in em, between the last lane and the vote counts below it. Any closer, they
 * would be read as labels of that lane.
 */
const MIN_TALLY_DISTANCE = 1.6;
const MAX_BOTTOM_PADDING = 0.9;
/** The maximum distance between the diagram's top edge and the row of phase headings, in em. */
const MAX_HEADING_TOP = 0.45;
const HEADING_CLEARANCE = 0.6;
const ROUNDING = 0.01;

interface TallyForm {
  readonly isNamed: boolean;
  readonly isBrief: boolean;
}

/**
 * The ways to write a phase's vote count, longest first. The phase's name is dropped before the
 * result is shortened.
 */
const TALLY_FORMS: readonly TallyForm[] = [
  { isNamed: true, isBrief: false },
  { isNamed: false, isBrief: false },
  { isNamed: false, isBrief: true },
];

export const getTallyNameWidth = (name: Label): number =>
  name.length > 0 ? getLabelWidth(name) + TALLY_GAP : 0;

function getTallyWidth(phase: TimelinePhase, { isNamed, isBrief }: TallyForm): number {
  const { tally, result, briefResult } = phase;
  const nameWidth = isNamed ? getTallyNameWidth(getPhaseName(phase)) : 0;
  const results = isBrief
    ? [briefResult, describeBriefShortfall(tally.majority)]
    : [result, describeShortfall(tally.majority)];
  return nameWidth + tally.size * DOT_SPACING + TALLY_GAP + Math.max(...results.map(getLabelWidth));
}

/**
 * Returns the horizontal range of each phase, from its broadcast until its last reply or until the
 * next phase begins.
 */
function getExtents(
  phases: readonly TimelinePhase[],
  arrows: readonly TimelineArrow[],
  xOf: Fit['xOf'],
): readonly PhaseExtent[] {
  const extents = phases.flatMap((phase) => {
    const own = arrows.filter(({ id }) => phase.messageIds.includes(id));
    const broadcast = own.find(({ id }) => phase.broadcastIds.includes(id));
    if (!broadcast) return [];
    const x2 = max(own, ({ end }) => xOf(end.step)) as number;
    return { phase, sender: broadcast.from, x1: xOf(broadcast.sent.step), x2 };
  });
  return extents.map((one, i) => ({ ...one, x2: Math.min(one.x2, extents[i + 1]?.x1 ?? one.x2) }));
}

/**
 * Returns the left edges for a row of texts, one for each phase. Each text is centred on its phase,
 * and then moved apart from its neighbours. Returns null if a text would end up outside its phase.
 */
function placeRow(
  widths: readonly number[],
  extents: readonly Extent[],
  room: Extent,
): readonly number[] | null {
  const lefts: number[] = [];
  let earliest = room.x1;
  extents.forEach(({ x1, x2 }, i) => {
    const width = widths[i] as number;
    const left = Math.max(earliest, (x1 + x2 - width) / 2);
    lefts.push(left);
    earliest = left + width + GAP;
  });
  let latest = room.x2;
  for (let i = extents.length - 1; i >= 0; i--) {
    const width = widths[i] as number;
    const { x1, x2 } = extents[i] as Extent;
    const left = Math.min(lefts[i] as number, latest - width);
    const isUnderPhase = left + (3 * width) / 4 >= x1 && left + width / 4 <= x2;
    if (left < room.x1 || !isUnderPhase) return null;
    lefts[i] = left;
    latest = left - GAP;
  }
  return lefts;
}

/**
 * Places one text for each phase in a row, using the first of `forms` that fits. Returns null if
 * none fits.
 */
function placeBoxes<Form>(
  forms: readonly Form[],
  getWidths: (form: Form) => readonly number[],
  extents: readonly Extent[],
  room: Extent,
  y: number,
): { readonly form: Form; readonly boxes: readonly Box[] } | null {
  for (const form of forms) {
    const widths = getWidths(form);
    const lefts = placeRow(widths, extents, room);
    const boxes = lefts?.map((x, i) => ({ x, y, width: widths[i] as number, height: LINE_HEIGHT }));
    if (boxes) return { form, boxes };
  }
  return null;
}

/**
 * Places the phases' vote counts where they will be in the finished round, so that they do not move
 * during playback. A temporarily longer result, such as "chosen, nobody knows", moves them only if
 * it does not fit there.
 * @param current the present state of each phase in `extents`
 */
function placeTallies(
  forms: readonly TallyForm[],
  extents: readonly PhaseExtent[],
  current: readonly TimelinePhase[],
  room: Extent,
  y: number,
): { readonly form: TallyForm; readonly boxes: readonly Box[] } | null {
  const getWidths = (phases: readonly TimelinePhase[], form: TallyForm): readonly number[] =>
    phases.map((phase) => getTallyWidth(phase, form));
  const plannedPhases = extents.map(({ phase }) => phase);
  const planned = placeBoxes(forms, (form) => getWidths(plannedPhases, form), extents, room, y);
  if (!planned) return null;
  const widths = getWidths(current, planned.form);
  const boxes = planned.boxes.map((box, i) => ({
    ...box,
    width: Math.max(box.width, widths[i] as number),
  }));
  const hasRoom = boxes.every(
    ({ x, width }, i) => x + width <= (boxes[i + 1]?.x ?? room.x2 + ROUNDING),
  );
  if (hasRoom) return { ...planned, boxes };
  return placeBoxes(forms, (form) => getWidths(current, form), extents, room, y);
}

/**
 * Returns the y positions of the row of phase headings and of the row of vote counts, or null if
 * the diagram is too low for them.
 */
export function getPhaseRows(
  lanes: LaneLayout,
): { readonly headingY: number; readonly tallyY: number } | null {
  const lastLane = lanes.ys.at(-1) ?? 0;
  const spareBelow = lanes.bottom - lastLane - MIN_TALLY_DISTANCE - LINE_HEIGHT;
  const insidePanel = lanes.bottom - LINE_HEIGHT - Math.min(0.6 * spareBelow, MAX_BOTTOM_PADDING);
  // In a low diagram, the vote counts use the legend's line.
  const tallyY = spareBelow >= 0 ? insidePanel : lanes.bottom - 0.1;
  if (tallyY - lastLane < MIN_TALLY_DISTANCE) return null;
  const spareHeight = (lanes.ys[0] ?? 0) - LINE_HEIGHT - HEADING_CLEARANCE;
  return { headingY: clamp(spareHeight, 0, MAX_HEADING_TOP), tallyY };
}

type ArrowsFit = Pick<Fit, 'model' | 'xOf' | 'plannedArrows'>;

const NO_PHASES: PlacedRound = { phases: [], brackets: [] };

/**
 * Places the brackets, headings and vote counts of the phases that have begun, or nothing if the
 * vote counts do not all fit. If the finished round is known, it determines the positions, so that
 * nothing moves during playback.
 * @param title the box of the round's title
 * @param isStrict whether a heading is left out rather than cover a message
 */
export function placePhases(
  { model, plannedArrows, xOf }: ArrowsFit,
  lanes: LaneLayout,
  room: Extent,
  title?: Box,
  isStrict = false,
): PlacedRound {
  const round = plannedArrows && model.plan ? { ...model.plan, arrows: plannedArrows } : model;
  const extents = getExtents(round.phases ?? [], round.arrows, xOf);
  const rows = getPhaseRows(lanes);
  if (extents.length === 0 || !rows) return NO_PHASES;

  const top = title ? title.y + title.height : 0;
  const brackets = placeBrackets(round, extents, { lanes, xOf, room, top });
  const forms = TALLY_FORMS.filter(({ isNamed }) => !isNamed || brackets.length === 0);
  const current = extents.map(
    ({ phase }) => model.phases?.find(({ key }) => key === phase.key) ?? phase,
  );
  const tallies = placeTallies(forms, extents, current, room, rows.tallyY);
  if (!tallies) return NO_PHASES;
  const texts = [...(title ? [title] : []), ...brackets.map(getBracketBox), ...tallies.boxes];
  const headings = placeHeadings(round, extents, {
    lanes,
    xOf,
    room,
    texts,
    isStrict,
    drawn: model.arrows,
  });
  const phases = extents.flatMap((extent, i) => {
    const phase = model.phases?.find(({ key }) => key === extent.phase.key);
    if (!phase) return [];
    return {
      ...extent,
      ...(headings[i] as PlacedHeading),
      phase,
      tallyName: tallies.form.isNamed ? getPhaseName(phase) : [],
      hasBriefTally: tallies.form.isBrief,
      tally: tallies.boxes[i] as Box,
    };
  });
  const isShown = ({ firstStep }: PlacedBracket): boolean =>
    model.showsComingPhases === true || firstStep <= model.currentStep;
  return { phases, brackets: brackets.filter(isShown) };
}

/**
 * If this label on a server's lane says that a value is chosen, returns the phase whose majority
 * was completed at that event. Otherwise it returns undefined.
 */
export const findChoosingPhase = (
  note: TimelineNote,
  phases: readonly TimelinePhase[],
): TimelinePhase | undefined =>
  note.kinds.includes('chosen')
    ? phases.find(({ tally }) => tally.value && tally.steps[tally.majority - 1] === note.at.step)
    : undefined;

/** Whether a label can be left out because a phase's heading already says all that it would. */
function isReplacedByHeading(request: LabelRequest, phases: readonly TimelinePhase[]): boolean {
  const { kind, arrow, note, rows } = request;
  if (phases.some(({ keepsLabels }) => keepsLabels)) return false;
  // The phases show what the client is waiting for.
  if (note?.span?.kind === 'calling') return phases.length > 0;
  if (kind !== 'arrow' || !arrow) return false;
  const saysMore = getParts(rows).some((part) => part.kind === 'data' || part.kind === 'term');
  const valueCount = getParts(rows).filter((part) => part.kind === 'value').length;
  const isBroadcast = phases.some(({ broadcastIds }) => broadcastIds.includes(arrow.id));
  return isBroadcast && !saysMore && valueCount <= 1;
}

/**
 * Removes the message name and ballot from the label of a message that the caption cites, if the
 * heading of its phase already shows them. What remains is a value and a remark such as "own vote".
 */
function omitHeadingWords(
  request: LabelRequest,
  phases: readonly TimelinePhase[],
  lanes: LaneLayout,
): LabelRequest {
  const { kind, arrow, rows } = request;
  if (kind !== 'arrow' || !arrow?.isCited) return request;
  const hasHeading = phases.some(
    ({ broadcastIds, keepsLabels }) => !keepsLabels && broadcastIds.includes(arrow.id),
  );
  const rest = getParts(rows).filter((part) => part.kind !== 'name' && part.kind !== 'tag');
  const hasOneValue = rest.filter((part) => part.kind === 'value').length === 1;
  return hasHeading && hasOneValue ? getArrowRequest(arrow, [rest], lanes, 'inline') : request;
}

/** Removes from the labels what the phases' headings and vote counts already say, such as "★ chosen". */
export function omitRepeatedLabels(
  fit: Pick<Fit, 'requests' | 'reserved'>,
  phases: readonly TimelinePhase[],
  lanes: LaneLayout,
): Pick<Fit, 'requests' | 'reserved'> {
  const repeatsTally = (note: TimelineNote | undefined): note is TimelineNote =>
    note !== undefined && findChoosingPhase(note, phases) !== undefined;
  function omitStar(note: TimelineNote): readonly LabelRequest[] {
    const lines = note.lines.filter((line) => !line[0]?.text.startsWith('★'));
    return lines.length > 0 ? [getNoteRequest(note, lines, lanes)] : [];
  }
  const requests = fit.requests
    .filter((request) => !isReplacedByHeading(request, phases))
    .map((request) => omitHeadingWords(request, phases, lanes))
    .flatMap((request) => (repeatsTally(request.note) ? omitStar(request.note) : request));
  return { requests, reserved: fit.reserved.filter(({ request }) => requests.includes(request)) };
}

export function movePhase(placed: PlacedPhase, move: (x: number) => number): PlacedPhase {
  const { x1, x2, heading, tally } = placed;
  return {
    ...placed,
    x1: move(x1),
    x2: move(x2),
    heading: { ...heading, x: move(heading.x) },
    tally: { ...tally, x: move(tally.x) },
  };
}
