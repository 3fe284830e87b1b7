import type { TracedMessage } from '../../session/selectors/runTrace';
import {
  type ArrowShape,
  getArrowShape,
  pointsToSvgPath,
  roundToHundredths,
} from './arrowGeometry';
import { getMessagePhase, type MessagePhase } from './density';
import type { LaneLayout } from './lanes';
import { concernsAnySlot } from './messageEmphasis';
import type { TimeScale } from './timeScale';
import { getSentMessageFate } from './traceQueries';

/**
 * Many arrows merged into a few SVG paths: lines and heads grouped by phase and emphasis, and one
 * path for all crosses.
 */
export interface BatchedPaths {
  readonly groups: readonly {
    readonly key: string;
    readonly phase: MessagePhase;
    readonly isQuiet: boolean;
    readonly lines: string;
    readonly heads: string;
  }[];
  readonly crosses: string;
  /** For hit testing. */
  readonly arrows: readonly { readonly id: number; readonly arrow: ArrowShape }[];
}

const END_OF_TIME = Number.MAX_SAFE_INTEGER;

export function getBatchedPaths(
  messages: readonly TracedMessage[],
  eventIndex: number,
  focus: number,
  scale: TimeScale,
  lanes: LaneLayout,
): BatchedPaths {
  const groups = new Map<
    string,
    { phase: MessagePhase; isQuiet: boolean; lines: string[]; heads: string[] }
  >();
  const focused = [focus];
  const crosses: string[] = [];
  const arrows: { id: number; arrow: ArrowShape }[] = [];
  for (const message of messages) {
    const arrow = getFinalArrowShape(message, eventIndex, scale, lanes);
    arrows.push({ id: message.id, arrow });
    const phase = getMessagePhase(message);
    const isQuiet = !concernsAnySlot(message.message, focused);
    const key = `${phase}${isQuiet ? ' quiet' : ''}`;
    const group = groups.get(key) ?? { phase, isQuiet, lines: [], heads: [] };
    groups.set(key, group);
    group.lines.push(pointsToSvgPath(arrow.points));
    const at = `M${roundToHundredths(arrow.head.x)} ${roundToHundredths(arrow.head.y)}`;
    if (arrow.headKind === 'mark') group.heads.push(`${at}h0`);
    else crosses.push(`${at}m-3 -3l6 6m-6 0l6 -6`);
  }
  return {
    groups: [...groups].map(([key, { lines, heads, ...group }]) => ({
      key,
      ...group,
      lines: lines.join(''),
      heads: heads.join(''),
    })),
    crosses: crosses.join(''),
    arrows,
  };
}

/** A message's arrow after it has finished growing. */
export function getFinalArrowShape(
  message: TracedMessage,
  eventIndex: number,
  scale: TimeScale,
  lanes: LaneLayout,
): ArrowShape {
  const fate = getSentMessageFate(message, eventIndex);
  const endedAt = fate === 'underWay' ? null : message.endedAt;
  const until = fate === 'underWay' ? message.dueAt : END_OF_TIME;
  return getArrowShape(
    { message, fate, endedAt, arrivesAt: message.dueAt, heldAt: null },
    until,
    scale,
    lanes,
  );
}
