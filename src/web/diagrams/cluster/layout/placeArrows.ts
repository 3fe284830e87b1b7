/*
 * Decides the order in which the cluster diagram routes the messages' arrows and places their
 * labels.
 */

import { sort } from 'd3-array';
import type { ClusterModel, MessageModel } from '../types.ts';
import { type Drawing, getArrows, getHeadBox } from './drawing.ts';
import { centeredBoxesOverlap } from './geometry.ts';
import { isCut } from './placeLinks.ts';
import { placePills, repeatPills } from './placeMessages.ts';
import { routeArrows } from './routeArrows.ts';

const isPale = ({ isFaint, isMinor }: MessageModel): boolean => Boolean(isFaint || isMinor);

interface PlacedArrows {
  readonly drawing: Drawing;
  /**
   * The messages that are drawn faintly (`isFaint` or `isMinor`), in the order in which they are
   * considered for a label.
   */
  readonly pale: readonly MessageModel[];
}

/**
 * Adds an arrow for every message, and labels the prominent messages (those that are neither
 * `isFaint` nor `isMinor`). The other messages are routed last, so that they do not displace any
 * label. A faint or minor message is routed first only if it ends at a partition's line, or if a
 * label would otherwise hide its arrowhead.
 */
export function placeArrows(model: ClusterModel, drawing: Drawing): PlacedArrows {
  const pale = model.messages.filter(isPale);
  const strong = model.messages.filter((message) => !isPale(message));
  // Among the messages that the caption refers to, the one with the longest label has the fewest
  // possible positions, so it goes first.
  const citedFirst = sort(strong, ({ isCited, lines }) => (isCited ? -lines.length : 0));
  const isStopped = ({ from, to, state }: MessageModel): boolean =>
    drawing.partition !== null && state === 'dropped' && isCut(model, from, to);
  const routing = { strong, isStopped };

  // Between two groups of roles, a repeated label would take the only position beside a faint
  // reply.
  const hasPaleReply = pale.some(({ from, to }) =>
    strong.some((one) => one.from === to && one.to === from),
  );
  const mayRepeat = drawing.options.repeatsPills && !(drawing.hasRoleGroups && hasPaleReply);

  let early = pale.filter(isStopped);
  for (;;) {
    const late = pale.filter((message) => !early.includes(message));
    const withEarly = routeArrows(early, drawing, routing);
    const withStrong = routeArrows(citedFirst, withEarly, routing);
    const withPills = placePills(citedFirst, withStrong);
    const withRepeats = mayRepeat ? repeatPills(citedFirst, withPills) : withPills;
    const withAll = routeArrows(late, withRepeats, routing);
    const hidden = listHiddenHeads(late, withAll);
    if (hidden.length === 0) return { drawing: withAll, pale: [...late, ...early] };
    early = pale.filter((message) => early.includes(message) || hidden.includes(message));
  }
}

function listHiddenHeads(
  messages: readonly MessageModel[],
  drawing: Drawing,
): readonly MessageModel[] {
  const pills = drawing.arrows.flatMap(({ pill }) => pill?.label ?? []);
  return getArrows(drawing, messages)
    .filter((arrow) => pills.some((pill) => centeredBoxesOverlap(getHeadBox(arrow), pill)))
    .map(({ message }) => message);
}

/**
 * Adds labels to the faintly drawn messages, in whatever space is left after everything else has
 * been placed.
 */
export function placeContextPills(pale: readonly MessageModel[], drawing: Drawing): Drawing {
  const { labelsPaleMessages, repeatsPills } = drawing.options;
  if (!labelsPaleMessages) return drawing;
  const context = pale.filter(({ isMinor }) => !isMinor);
  const withPills = placePills(context, drawing);
  return repeatsPills ? repeatPills(context, withPills) : withPills;
}
