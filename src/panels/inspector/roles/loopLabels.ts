import { sort } from 'd3-array';
import { type Box, clamp, type Point } from '../../../lib/geometry';
import type { StatechartTransition } from '../../../session/views/statecharts';
import { getLabelWidth, LABEL_LINE_HEIGHT } from './edgeLabels';
import { formatMachineEvent } from './statechartLabels';
import type { StatechartEdge, StatechartLayout } from './statechartLayout';

export interface LoopLabel {
  readonly edge: StatechartEdge;
  /** The event just taken, if it is one of the loop's. */
  readonly takenEvent: string;
  /** What follows it, such as ", reject +2". */
  readonly rest: string;
  readonly box: Box;
}

const GAP = 12;
const MAX_WIDTH = 170;

const isIgnored = ({ actions }: StatechartTransition): boolean =>
  actions.every((action) => action.startsWith('ignore'));

/** Each loop names as many of its events as fit, first those that can also end its state, and counts the others. */
export function placeLoopLabels(
  layout: StatechartLayout,
  taken: readonly StatechartTransition[],
): readonly LoopLabel[] {
  const loops = layout.edges.filter(({ from, to }) => from === to);
  return loops.map((edge) => {
    const { transitions, points, tip } = edge;
    const row = loops.filter((other) => other.tip.y === tip.y).sort((a, b) => a.tip.x - b.tip.x);
    const share = (layout.width + GAP) / row.length;
    const room = Math.min(MAX_WIDTH, share - GAP);

    const last = taken.findLast((one) => transitions.includes(one));
    const exits = layout.edges
      .filter(({ from, to }) => from === edge.from && to !== from)
      .flatMap((exit) => exit.transitions);
    // Short names leave room for more.
    const effective = sort(
      transitions.filter((one) => !isIgnored(one)),
      ({ event }) => formatMachineEvent(event).length,
    );
    const awaited = effective.filter(({ event }) => exits.some((exit) => exit.event === event));
    const ranked = [...(last ? [last] : []), ...awaited, ...effective, ...transitions];
    const text = listEvents(
      [...new Set(ranked.map(({ event }) => formatMachineEvent(event)))],
      room,
    );
    const takenEvent = last ? formatMachineEvent(last.event) : '';

    const summit = points[0] as Point;
    const width = getLabelWidth([text]);
    const left = row.indexOf(edge) * share;
    const x = clamp(summit.x - width / 2, left, Math.floor(left + share - GAP - width));
    const y = summit.y < tip.y ? summit.y - LABEL_LINE_HEIGHT - 1 : summit.y + 1;
    return {
      edge,
      takenEvent,
      rest: text.slice(takenEvent.length),
      box: { x, y, width, height: LABEL_LINE_HEIGHT },
    };
  });
}

function listEvents(events: readonly string[], room: number): string {
  const lists = events.map((_, index) => {
    const named = events.slice(0, index + 1);
    const more = events.length - named.length;
    return named.join(', ') + (more > 0 ? ` +${more}` : '');
  });
  return lists.findLast((list, index) => index === 0 || getLabelWidth([list]) <= room) ?? '';
}
