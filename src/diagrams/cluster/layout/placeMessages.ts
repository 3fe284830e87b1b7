/* Decides which messages get a pill, and gives the others a place to click. */

import { groups, least, sort } from 'd3-array';
import type { Size } from '../../../lib/geometry';
import { toPlainText } from '../types';
import { findPill, findPlainLabel, type Pill, POSITIONS } from './findPill';
import { type CenteredBox, centeredBoxesOverlap, findCrossing, getPointOnPath } from './geometry';
import type { Arrow, Drawing } from './routeArrows';

export interface PlacedMessage
  extends Readonly<Arrow>,
    Pick<Pill, 'label' | 'rest' | 'visibleLines' | 'lines' | 'isPlain'> {}

/** The place to click for a message without a pill. */
const HANDLE: Size = { width: 1.8, height: 1.8 };
/** More pills than these leave the sandbox's picture without a focus. */
const MAX_SANDBOX_PILLS = 4;
const MAX_SLIDE_PILLS = 16;
const MAX_MESSAGES_ALL_LABELLED = 4;
/** What a pill may cost. A needed one may be shortened or bend its arrow, and a repeat must fit as it is. */
const MAX_COST = { needed: 190, context: 36, optional: 14, repeat: 7 } as const;
/** A pill leaves the first message of its group only for a place that is this much better. */
const MIN_GAIN = 2;
/** Among more arrows than these, another lane is no clearer, and searching them all would slow each step. */
const MAX_SPARSE_ARROWS = 6;
const FIRST_TRIED_MEMBERS = 4;

/** Text is level, so a pill reads best on the arrow that spans the most width between crossings. */
function getClearWidth({ path }: Arrow, arrows: readonly Arrow[]): number {
  const crossings = arrows.filter((other) => other.path !== path && findCrossing(path, other.path));
  return Math.abs(getPointOnPath(path, 1).x - getPointOnPath(path, 0).x) / (crossings.length + 1);
}

interface PillOptions {
  readonly isSlide: boolean;
  /** With few messages, the others of a group get a pill too, where there is room. */
  readonly mayRepeat: boolean;
}

/** Gives one message of each group a pill. */
export function placePills(
  arrows: readonly Arrow[],
  drawing: Drawing,
  { isSlide, mayRepeat }: PillOptions,
): ReadonlyMap<Arrow, Pill> {
  const pills = new Map<Arrow, Pill>();
  const isCrowded = !isSlide && arrows.length > MAX_SPARSE_ARROWS;
  function labelOneOf(members: readonly Arrow[], maxCost: number): void {
    let best: { arrow: Arrow; pill: Pill } | undefined;
    // A wide search is slow, so a few members, spread over the group, get a narrow one first.
    const stride = Math.ceil(members.length / FIRST_TRIED_MEMBERS);
    const few = members.filter((_, i) => i % stride === 0);
    const narrowCost = isCrowded ? MAX_COST.context : MAX_COST.optional;
    for (const limit of new Set([Math.min(maxCost, narrowCost), maxCost])) {
      const isWide = limit > MAX_COST.context;
      for (const arrow of isWide ? members : few) {
        const plain: Pill | null = isSlide || best ? null : findPlainLabel(arrow, drawing);
        const pill: Pill | null =
          plain ??
          findPill(arrow, drawing, best ? best.pill.cost - MIN_GAIN : limit, isCrowded && !isWide);
        if (pill) best = { arrow, pill };
      }
      if (best) break;
    }
    if (!best) return;
    best.arrow.path = best.pill.path;
    drawing.labels.push(best.pill.label);
    pills.set(best.arrow, best.pill);
  }

  // The partition's line says what became of a copy, and the rest of its broadcast what it was.
  const getBroadcast = ({ message }: Arrow): string =>
    `${message.from} ${toPlainText(message.lines.slice(0, 1))}`;
  const passing = new Set(arrows.filter(({ isBlocked }) => !isBlocked).map(getBroadcast));
  const unexplained = arrows.filter(
    (one) => isSlide || !one.isBlocked || !passing.has(getBroadcast(one)),
  );
  const grouped = groups(unexplained, ({ message }) => message.group ?? message.id);
  for (const [i, [, all]] of grouped.entries()) {
    const members = isSlide ? all : sort(all, (arrow) => -Math.round(getClearWidth(arrow, arrows)));
    const cited = members.filter(({ message }) => message.isCited);
    // Where a cited arrow has no room, another of its broadcast can carry the pill.
    const copies = members.filter(
      ({ message }) =>
        !isSlide &&
        !message.isCited &&
        message.from === cited[0]?.message.from &&
        message.state === cited[0].message.state,
    );
    const isContext = members.every(({ message }) => message.isFaint);
    if (cited.length > 0) labelOneOf([...cited, ...copies], MAX_COST.needed);
    else if (isSlide && i < MAX_SLIDE_PILLS)
      labelOneOf(members, isContext ? MAX_COST.context : MAX_COST.needed);
    else if (i < MAX_SANDBOX_PILLS)
      labelOneOf(members, i === 0 ? MAX_COST.context : MAX_COST.optional);
  }
  if (mayRepeat && arrows.length <= MAX_MESSAGES_ALL_LABELLED)
    for (const arrow of arrows)
      if (!pills.has(arrow) && !arrow.isBlocked) labelOneOf([arrow], MAX_COST.repeat);
  return pills;
}

/** A message without a pill gets its handle where the arrow is least crowded. */
export function placeMessages(pills: ReadonlyMap<Arrow, Pill>, drawing: Drawing): PlacedMessage[] {
  const covers = [...drawing.nodes, ...drawing.labels];
  const handles: CenteredBox[] = [];
  return drawing.arrows.map((arrow) => {
    const pill = pills.get(arrow);
    if (pill) return { ...arrow, ...pill };

    const getHandle = (t: number): CenteredBox => ({ ...getPointOnPath(arrow.path, t), ...HANDLE });
    function getCrowding(t: number): number {
      const handle = getHandle(t);
      const touches = (box: CenteredBox): boolean => centeredBoxesOverlap(handle, box);
      return (covers.some(touches) ? 2 : 0) + (handles.some(touches) ? 1 : 0);
    }
    const rest =
      POSITIONS.find((t) => getCrowding(t) === 0) ?? (least(POSITIONS, getCrowding) as number);
    const label = getHandle(rest);
    handles.push(label);
    return { ...arrow, label, rest, visibleLines: 0, lines: arrow.message.lines };
  });
}
