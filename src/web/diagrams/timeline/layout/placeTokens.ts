import { range } from 'd3-array';
import {
  type Box,
  boxesOverlap,
  getBoxAround,
  type Point,
  type Segment,
  segmentCrossesBox,
} from '#lib/geometry';
import type { Journey, LabelPart } from '../types/marks.ts';
import { getLabelWidth, getPartWidth } from './geometry/geometry.ts';
import { getTravelState, type Hop } from './geometry/motion.ts';
import { getCrashBoxes } from './labels/crashMarks.ts';
import type { PlacedArrow, PlacedLabel } from './labels/placement.ts';
import type { ArrowLayout, ColumnLayout, TimelineLayout } from './layout.ts';
import { getStarBox, placeStars } from './phases/placeStars.ts';
import { placeStubLabel } from './placeStubLabel.ts';

/**
 * The path of a message through the timeline, from its sender to its receiver, or to the cross
 * where it is lost.
 */
export interface Route extends Segment {
  readonly journey: Journey;
  readonly isPale: boolean;
  readonly isPointed: boolean;
  /**
   * Whether the message was dropped in flight. Its moving dot is then not drawn, but other messages
   * still keep its position free.
   */
  readonly isVacated?: boolean;
  /**
   * The y position at which the solid trail behind a moving message begins. It is null for a reply
   * that travels along a column's vertical line, because that line is already solid.
   */
  readonly trailY: number | null;
}

/**
 * A message in flight, drawn on its arrow as a small box with its value (`chip`), or as a dot if
 * `chip` is null.
 */
export interface PlacedToken extends Route {
  readonly chip: LabelPart | null;
  /** The fraction of its arrow at which the message is drawn while playback is paused. */
  readonly rest: number;
}

export const CHIP_HEIGHT = 1.45;
const HELD_CHIP: LabelPart = { text: 'held', kind: 'value' };
const DOT_SIZE = 0.7;
/**
 * The maximum number of servers for which messages in flight are drawn as boxes with their values.
 * With more servers, the boxes of one broadcast would cover each other, so dots are used.
 */
const MAX_SERVERS_WITH_CHIPS = 5;
const MIN_GAP_FOR_CHIPS = 2.6;
/**
 * The minimum length of an arrow, in em, on which a message in flight is drawn. The message's dot
 * or box would hide a shorter arrow.
 */
const MIN_LENGTH = 1.4;
/**
 * The fractions of its arrow at which a message in flight may be drawn while playback is paused,
 * best first.
 */
const RESTS = [0.6, 0.72, 0.5, 0.8, 0.4, 0.3, 0.15] as const;
const HELD_RESTS = [...RESTS, ...range(0.05, 0.9, 0.05)];
/**
 * The size of an arrowhead, in em. A message in flight must not cover it while playback is paused.
 */
const HEAD_SIZE = { width: 1.2, height: 1.2 };
const MARK_CLEARANCE = 1.5;
const LANE_CLEARANCE = 0.3;
const CLEARANCE = 0.08;
/**
 * How far, in em, the "held" badge of a message may overlap a text's box as a last resort. This is
 * harmless because a text's box is larger than its letters.
 */
const TIGHT_CLEARANCE = -0.3;

const NO_ARROWS: Pick<ArrowLayout, 'clock' | 'labels'> = { labels: [] };

export function getPointOnRoute({ x1, y1, x2, y2 }: Segment, share: number): Point {
  return { x: x1 + (x2 - x1) * share, y: y1 + (y2 - y1) * share };
}

export function getTokenBox(token: Omit<PlacedToken, 'rest'>, share: number): Box {
  const { x, y } = getPointOnRoute(token, share);
  const width = token.chip ? getPartWidth(token.chip) : DOT_SIZE;
  const height = token.chip ? CHIP_HEIGHT : DOT_SIZE;
  return { x: x - width / 2, y: y - height / 2, width, height };
}

/**
 * Lists the paths along which messages are animated: the arrows, and the vertical lines within
 * columns.
 */
export function listRoutes(layout: TimelineLayout): readonly Route[] {
  if (layout.view === 'columns') return listColumnRoutes(layout);
  return layout.arrows.map(
    ({ arrow, ...ends }): Route => ({
      ...ends,
      journey: arrow,
      isPale: arrow.focus === 'past' && !arrow.keepsColor,
      isPointed: arrow.focus === 'pointed',
      trailY: ends.y1,
    }),
  );
}

function listColumnRoutes({ columns, lanes }: ColumnLayout): readonly Route[] {
  const routes: Route[] = [];
  const clearance = (columns?.markHeight ?? 0) / 2 + DOT_SIZE;
  for (const { column, x } of columns?.columns ?? []) {
    const proposer = column.proposer ?? column.repliesTo;
    if (proposer === undefined) continue;
    const proposerY = lanes.yOf(proposer);
    for (const { lane, request, answer } of column.marks) {
      const y = lanes.yOf(lane);
      // A token sets out from the edge of its sender's mark, so that it hides no word while it waits there.
      const offset = Math.sign(y - proposerY) * Math.min(clearance, lanes.gap / 4);
      const line = { x1: x, x2: x, isPale: false, isPointed: false };
      if (request && !column.isLate)
        routes.push({
          ...line,
          y1: proposerY + offset,
          y2: y,
          journey: request,
          trailY: proposerY,
        });
      // A late column has no line, so a reply that waits for ever would float above its mark.
      const isStranded = column.isLate && answer?.isHeld;
      if (answer && !isStranded)
        routes.push({
          ...line,
          y1: y - offset,
          y2: proposerY + offset,
          journey: answer,
          trailY: column.isLate ? y - offset : null,
        });
    }
  }
  return routes;
}

function hasToken({ journey, x1, y1, x2, y2 }: Route, hop: Hop | null): boolean {
  if (journey.awaitsRelease) return true;
  const isToItself = y1 === y2;
  const isTooShort = Math.hypot(x2 - x1, y2 - y1) < MIN_LENGTH;
  return !isToItself && !isTooShort && getTravelState(journey, hop) === 'travelling';
}

function getChip({ journey, isPale }: Route, { model, lanes }: TimelineLayout): LabelPart | null {
  const serverCount = model.lanes.filter(({ isClient }) => !isClient).length;
  const hasRoom = serverCount <= MAX_SERVERS_WITH_CHIPS && lanes.gap >= MIN_GAP_FOR_CHIPS;
  const carriesValue = ['request', 'accept', 'decided'].includes(journey.category);
  return hasRoom && carriesValue && !isPale ? (journey.value ?? null) : null;
}

/**
 * Removes a value from an arrow's label, because the box that travels along the arrow already shows
 * it. The remaining words move away from the arrow.
 */
function omitChip(label: PlacedLabel, route: Route, chip: LabelPart): PlacedLabel {
  const { request, box } = label;
  const isChip = ({ kind, text }: LabelPart): boolean => kind === 'value' && text === chip.text;
  const values = request.rows.flat().filter(({ kind }) => kind === 'value');
  // A label that lists several values stands for several messages.
  if (values.length !== 1 || !values.every(isChip)) return label;
  const rows = request.rows
    .map((row) => row.filter((part) => !isChip(part)))
    .filter((row) => row.length > 0);
  if (rows.length === 0) return label;
  const width = Math.max(...rows.map(getLabelWidth));
  const height = (box.height * rows.length) / request.rows.length;
  const isRightOfArrow = box.x + box.width / 2 > (route.x1 + route.x2) / 2;
  const x = isRightOfArrow ? box.x + (box.width - width) / 2 : box.x;
  return { ...label, request: { ...request, rows }, box: { ...box, x, width, height } };
}

/**
 * Whether the box that shows a message in flight would hide the arrow of another event, or be so
 * near a lane that the message would seem to have arrived.
 */
function isChipInTheWay(route: Route, box: Box, layout: TimelineLayout): boolean {
  const { lanes } = layout;
  const laneMargin = Math.max(LANE_CLEARANCE, (lanes.gap - CHIP_HEIGHT) / 4);
  // In a column, it would also seem to belong to a mark just above or below it.
  const margin = route.x1 === route.x2 ? MARK_CLEARANCE : laneMargin;
  const isOnLane = lanes.ys.some((y) => box.y - margin < y && y < box.y + box.height + margin);
  const isHidden = (other: PlacedArrow): boolean =>
    other.arrow.sent.step !== route.journey.sent.step && segmentCrossesBox(other, box);
  return isOnLane || (layout.view !== 'columns' && layout.arrows.some(isHidden));
}

/**
 * Returns the path of a message that was dropped in flight while the rest of its broadcast is still
 * travelling, and null for any other message. Its position is kept free, because the other messages
 * would otherwise move just as the user aims to drop the next one.
 */
function getVacatedRoute(route: Route, layout: TimelineLayout): Route | null {
  const { id, status, sent, end } = route.journey;
  const hadToken = status === 'dropped' && Number.isInteger(end.step);
  if (!hadToken || layout.view === 'columns') return null;
  const { arrows, lanes } = layout;
  const broadcast = arrows.map(({ arrow }) => arrow).filter((one) => one.sent.step === sent.step);
  const own = broadcast.find((one) => one.id === id);
  if (!own || !broadcast.some((one) => one.status === 'pending')) return null;
  const journey: Journey = { ...route.journey, status: 'pending' };
  return { ...route, journey, y2: lanes.yOf(own.to), isVacated: true };
}

export interface Tokens {
  readonly tokens: readonly PlacedToken[];
  /** The layout's labels, without the values that the messages in flight already display. */
  readonly labels: readonly PlacedLabel[];
}

/**
 * Lists the boxes of the timeline's texts and markers that do not depend on the messages in flight.
 */
function listFixedTexts(layout: TimelineLayout): Box[] {
  if (layout.view === 'columns') {
    const parts = layout.columns?.columns.flatMap(({ marks, texts }) => [...marks, ...texts]);
    return parts?.flatMap(({ box }) => box ?? []) ?? [];
  }
  const { phases, brackets, bands } = layout;
  const texts = [
    ...bands.flatMap(({ title, result }) => [title, result]),
    ...brackets,
    placeStubLabel(layout),
  ];
  return [
    ...texts.flatMap((one) => one?.box ?? []),
    ...phases.flatMap(({ heading, tally }) => [heading, tally]),
    ...placeStars(layout).map(getStarBox),
    ...(layout.clock?.texts.map(({ box }) => box) ?? []),
    ...getCrashBoxes(layout.model, layout.lanes, layout.xOf),
  ];
}

/**
 * Lists the boxes of all texts, markers and messages in flight, which anything added to the
 * timeline later must avoid.
 */
export const listTakenBoxes = (layout: TimelineLayout, { tokens, labels }: Tokens): Box[] => [
  ...listFixedTexts(layout),
  ...labels.map(({ box }) => box),
  ...tokens.map((token) => getTokenBox(token, token.rest)),
];

/**
 * Places each message in flight on its arrow, as a small box with its value or as a dot. Labels
 * never move aside for a box. If a box finds no free position, the message becomes a dot and the
 * arrow's label keeps the value.
 */
export function placeTokens(layout: TimelineLayout, hop: Hop | null, isHidden = false): Tokens {
  const routes = (isHidden ? [] : listRoutes(layout)).flatMap((route) =>
    hasToken(route, hop) ? route : (getVacatedRoute(route, layout) ?? []),
  );
  const taken = routes.length > 0 ? listFixedTexts(layout) : [];
  const tokens: PlacedToken[] = [];
  const { clock, labels: allLabels } = layout.view === 'columns' ? NO_ARROWS : layout;
  let labels = allLabels;

  function isClear(
    box: Box,
    { x2, y2 }: Route,
    others: readonly PlacedLabel[],
    clearance = CLEARANCE,
  ): boolean {
    const head = getBoxAround({ x: x2, y: y2 }, HEAD_SIZE);
    const boxes = [head, ...taken, ...others.map((label) => label.box)];
    const isInPlot = box.x >= 0 && box.x + box.width <= layout.width;
    return isInPlot && !boxes.some((other) => boxesOverlap(box, other, clearance));
  }

  function findRest(
    token: Omit<PlacedToken, 'rest'>,
    others: readonly PlacedLabel[],
  ): number | undefined {
    return RESTS.find((share) => {
      const box = getTokenBox(token, share);
      return isClear(box, token, others) && !(token.chip && isChipInTheWay(token, box, layout));
    });
  }

  /**
   * Places the "held" badge of a message that the user is holding. Nothing else shows that the
   * message is held, so the badge may overlap a lane or an arrow, or touch a text.
   */
  function placeHeldToken(route: Route): PlacedToken {
    const held = { ...route, chip: HELD_CHIP };
    const findAnyRest = (clearance: number): number | undefined =>
      HELD_RESTS.find((share) => isClear(getTokenBox(held, share), held, labels, clearance));
    const rest = findRest(held, labels) ?? findAnyRest(CLEARANCE) ?? findAnyRest(TIGHT_CLEARANCE);
    return rest === undefined ? placeDot(route) : { ...held, rest };
  }

  function placeDot(route: Route): PlacedToken {
    const dot = { ...route, chip: null };
    return { ...dot, rest: findRest(dot, labels) ?? RESTS[0] };
  }

  function placeToken(route: Route): PlacedToken {
    if (route.journey.awaitsRelease) return placeHeldToken(route);
    const { sent, end, status } = route.journey;
    // In a timeline drawn to scale, a message's position follows from the current time.
    if (clock && status === 'pending') {
      const share = (clock.now - sent.time) / (end.time - sent.time || 1);
      return { ...route, chip: null, rest: share };
    }
    const chip = getChip(route, layout);
    // This message arrives during the transition, so it never pauses on its arrow.
    if (status !== 'pending') return { ...route, chip, rest: RESTS[0] };
    if (chip && !areValuesListed(route, allLabels)) {
      const shortened = labels.map((label) =>
        isLabelOf(route, label) ? omitChip(label, route, chip) : label,
      );
      const rest = findRest({ ...route, chip }, shortened);
      if (rest !== undefined) {
        labels = shortened;
        return { ...route, chip, rest };
      }
    }
    return placeDot(route);
  }

  // A labelled message goes first, because its shorter label makes room for the other copies.
  const labelled = routes.filter((route) => labels.some((label) => isLabelOf(route, label)));
  for (const route of new Set([...labelled, ...routes])) {
    const labelsBefore = labels;
    const token = placeToken(route);
    if (route.isVacated) labels = labelsBefore;
    else tokens.push(token);
    if (route.journey.status === 'pending') taken.push(getTokenBox(token, token.rest));
  }
  return { tokens, labels };
}

/**
 * Whether the labels of a batch of messages show several values. The batch is the messages of this
 * kind that were sent in the same event as this one. Such labels keep all their values, because a
 * value travelling on one arrow could be misread as belonging to the slot in another arrow's label.
 */
function areValuesListed({ journey }: Route, labels: readonly PlacedLabel[]): boolean {
  const values = labels
    .filter(
      ({ request: { arrow } }) =>
        arrow?.sent.step === journey.sent.step && arrow.category === journey.category,
    )
    .flatMap(({ request }) => request.rows.flat().filter(({ kind }) => kind === 'value'));
  return values.length > 1;
}

const isLabelOf = ({ journey }: Route, { request }: PlacedLabel): boolean =>
  request.kind === 'arrow' && request.arrow?.id === journey.id;
