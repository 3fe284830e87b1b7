/*
 * Gives each phase of a round a heading above the lanes and a tally below them. They stand in fixed
 * rows, as in columns, and take no width from the arrows:
 *
 *        prepare 1.S1      accept 1.S1 a=x
 *   S1   \        /        \
 *   S2    \______/          \
 *        ●●○ majority      ●○○ needs 1 more
 */

import { max, min } from 'd3-array';
import { type Box, clamp } from '../../../lib/geometry';
import type { Fit } from '../labels/fitToLabels';
import { getBareStarRequest, type LabelRequest } from '../labels/labelRequests';
import { getParts, type TimelineNote, type TimelinePhase } from '../types';
import { getLabelWidth, type LaneLayout, LINE_HEIGHT } from './geometry';
import { DOT_SPACING, describeBriefShortfall, describeShortfall } from './tally';

export interface PlacedPhase {
  readonly phase: TimelinePhase;
  readonly x1: number;
  readonly x2: number;
  readonly headingForm: HeadingForm;
  readonly hasBriefTally: boolean;
  readonly heading: Box;
  /** Has room for the longest result, so that the dots stay in place as they fill. */
  readonly tally: Box;
}

interface Extent {
  readonly x1: number;
  readonly x2: number;
}

export const TALLY_GAP = 0.15;
/** Two headings that stood closer together would be read as one. */
const GAP = 0.8;
/** The least room between the last lane and the tallies, which are otherwise read as its labels. */
const MIN_TALLY_DISTANCE = 1.6;
const GOOD_TALLY_DISTANCE = 2.3;
/** A heading moves down from the top edge as far as it stays this far above the first lane. */
const MAX_HEADING_TOP = 0.45;
const HEADING_CLEARANCE = 0.6;

/** From the widest to the narrowest. */
const HEADING_FORMS = ['heading', 'plainHeading', 'briefHeading'] as const;
type HeadingForm = (typeof HEADING_FORMS)[number];

function getTallyWidth({ tally, result, briefResult }: TimelinePhase, isBrief: boolean): number {
  const results = isBrief
    ? [briefResult, describeBriefShortfall(tally.majority)]
    : [result, describeShortfall(tally.majority)];
  return tally.size * DOT_SPACING + TALLY_GAP + Math.max(...results.map(getLabelWidth));
}

/** A phase lasts from its broadcast until its last reply, or until the next phase begins. */
function getExtents(phases: readonly TimelinePhase[], fit: ArrowsFit): readonly Extent[] | null {
  const arrows = fit.plannedArrows ?? fit.model.arrows;
  const extents: Extent[] = [];
  for (const { broadcastIds, messageIds } of phases) {
    const own = arrows.filter(({ id }) => messageIds.includes(id));
    const broadcast = own.filter(({ id }) => broadcastIds.includes(id));
    const x1 = min(broadcast, ({ sent }) => fit.xOf(sent.step));
    if (x1 === undefined) return null;
    extents.push({ x1, x2: max(own, ({ end }) => fit.xOf(end.step)) ?? x1 });
  }
  return extents.map(({ x1, x2 }, i) => ({ x1, x2: Math.min(x2, extents[i + 1]?.x1 ?? x2) }));
}

/** Centres each text on its phase, and moves neighbours apart. Null if one would leave its phase. */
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
    const middle = left + width / 2;
    if (left < room.x1 || middle < x1 || middle > x2) return null;
    lefts[i] = left;
    latest = left - GAP;
  }
  return lefts;
}

/** A row of texts in the first form that fits. */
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

/** The tops of the row of headings and of the row of tallies. Null if the picture is too low for them. */
export function getPhaseRows(
  lanes: LaneLayout,
): { readonly headingY: number; readonly tallyY: number } | null {
  const lastLane = lanes.ys.at(-1) ?? 0;
  const tallyY = Math.min(
    lanes.bottom - 0.1,
    lastLane + Math.max(GOOD_TALLY_DISTANCE, lanes.gap / 2),
  );
  if (tallyY - lastLane < MIN_TALLY_DISTANCE) return null;
  const spareHeight = (lanes.ys[0] ?? 0) - LINE_HEIGHT - HEADING_CLEARANCE;
  return { headingY: clamp(spareHeight, 0, MAX_HEADING_TOP), tallyY };
}

type ArrowsFit = Pick<Fit, 'model' | 'xOf' | 'plannedArrows'>;

/**
 * The phases that have begun, or none if the round has no room for all its headings. A round with
 * a plan is judged by that, so its headings neither come and go nor move while it plays.
 * @param headingRow where the headings may begin, beside or below a band's title
 */
export function placePhases(
  fit: ArrowsFit,
  lanes: LaneLayout,
  room: Extent,
  headingRow?: { readonly x1: number; readonly y: number; readonly isBelowTitle: boolean },
): readonly PlacedPhase[] {
  const { model, plannedArrows } = fit;
  const planned = (plannedArrows ? model.plan : model)?.phases ?? [];
  const extents = getExtents(planned, fit);
  const rows = getPhaseRows(lanes);
  if (!extents || !rows) return [];

  // A title above the headings says what the proposer wants.
  const headings = placeBoxes(
    HEADING_FORMS.slice(headingRow?.isBelowTitle ? 1 : 0),
    (form) => planned.map((phase) => getLabelWidth(phase[form])),
    extents,
    { ...room, x1: headingRow?.x1 ?? room.x1 },
    headingRow?.y ?? rows.headingY,
  );
  const tallies = placeBoxes(
    ['full', 'brief'],
    (form) => planned.map((phase) => getTallyWidth(phase, form === 'brief')),
    extents,
    room,
    rows.tallyY,
  );
  if (!headings || !tallies) return [];
  return planned.flatMap(({ key }, i) => {
    const phase = model.phases?.find((one) => one.key === key);
    if (!phase) return [];
    return {
      phase,
      ...(extents[i] as Extent),
      headingForm: headings.form,
      hasBriefTally: tallies.form === 'brief',
      heading: headings.boxes[i] as Box,
      tally: tallies.boxes[i] as Box,
    };
  });
}

/** A heading replaces the label of its broadcast, unless that says more or the user has stepped to it. */
function isReplacedByHeading(request: LabelRequest, phases: readonly PlacedPhase[]): boolean {
  const { kind, arrow, note, rows } = request;
  // In one row with "waiting", the headings would read as further notes on the client.
  if (note?.span?.kind === 'calling') return phases.length > 0;
  if (kind !== 'arrow' || !arrow) return false;
  if (arrow.focus === 'pointed' && !arrow.isCited) return false;
  const saysMore = getParts(rows).some((part) => part.kind === 'data' || part.kind === 'term');
  const valueCount = getParts(rows).filter((part) => part.kind === 'value').length;
  const isBroadcast = phases.some(({ phase }) => phase.broadcastIds.includes(arrow.id));
  return isBroadcast && !saysMore && valueCount <= 1;
}

/** The labels without what the phases say. Where a tally says "chosen", the lane keeps only its star. */
export function omitRepeatedLabels(
  fit: Pick<Fit, 'requests' | 'reserved'>,
  phases: readonly PlacedPhase[],
  lanes: LaneLayout,
): Pick<Fit, 'requests' | 'reserved'> {
  const choosingSteps = phases.flatMap(({ phase: { tally } }) =>
    tally.value ? tally.steps[tally.majority - 1] : [],
  );
  const repeatsTally = (note: TimelineNote | undefined): note is TimelineNote =>
    note?.kinds.includes('chosen') === true && choosingSteps.includes(note.at.step);
  return {
    requests: fit.requests
      .filter((request) => !isReplacedByHeading(request, phases))
      .map((request) =>
        repeatsTally(request.note) ? getBareStarRequest(request.note, lanes) : request,
      ),
    reserved: fit.reserved.filter(
      ({ request }) => !isReplacedByHeading(request, phases) && !repeatsTally(request.note),
    ),
  };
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
