import { getMessageCategory } from '../../cluster/messages';
import type { MessageCategory } from '../../paxos/viewModels';
import { countIndexesBelow, createAppendOnlyIndex } from '../../session/selectors/appendOnlyIndex';
import type { TracedMessage } from '../../session/selectors/runTrace';
import { roundToHundredths } from './arrowGeometry';
import { type LaneLayout, laneY } from './lanes';
import { type RenderFrame, timeToX } from './timeScale';
import { countMessagesSentBefore } from './traceQueries';

/** A group of message kinds that share a colour. */
export type MessagePhase = 'phase-1' | 'phase-2' | 'phase-3' | 'reject' | 'pulse' | 'client';

export const MESSAGE_PHASES: readonly MessagePhase[] = [
  'phase-1',
  'phase-2',
  'phase-3',
  'reject',
  'pulse',
  'client',
];

const PHASE_OF: Readonly<Record<MessageCategory, MessagePhase>> = {
  prepare: 'phase-1',
  promise: 'phase-1',
  accept: 'phase-2',
  accepted: 'phase-2',
  decided: 'phase-3',
  ack: 'phase-3',
  reject: 'reject',
  heartbeat: 'pulse',
  'heartbeat-reply': 'pulse',
  'pre-vote': 'phase-1',
  'pre-vote-reply': 'phase-1',
  request: 'client',
  reply: 'client',
};

export const getMessagePhase = ({ message }: TracedMessage): MessagePhase =>
  PHASE_OF[getMessageCategory(message)];

const MIN_COLUMN_WIDTH = 4;
const MAX_COLUMNS = 1_200;

const keyOf = (sender: number, phase: MessagePhase) =>
  sender * MESSAGE_PHASES.length + MESSAGE_PHASES.indexOf(phase);
const bySenderAndPhase = createAppendOnlyIndex((message: TracedMessage) =>
  keyOf(message.from, getMessagePhase(message)),
);

/**
 * Stacked bars of how many of the first `count` messages each server sent in each time column, as
 * one path per phase. Counts come from an index, so a column's cost does not grow with its number
 * of messages.
 */
export function getDensityPaths(
  messages: readonly TracedMessage[],
  count: number,
  { scale, from, to }: RenderFrame,
  lanes: LaneLayout,
  phases = MESSAGE_PHASES,
): Readonly<Record<MessagePhase, string>> {
  const width = Math.max(MIN_COLUMN_WIDTH, (to - from) / scale.perPx / MAX_COLUMNS);
  const columnAt = (time: number) => Math.floor(timeToX(scale, time) / width);
  const sentUpTo = (column: number) =>
    countMessagesSentBefore(messages, count, scale.origin + column * width * scale.perPx);
  const index = bySenderAndPhase(messages);
  const bars: { readonly x: number; readonly sender: number; readonly counts: number[] }[] = [];
  let max = 0;
  for (let column = columnAt(from); column <= columnAt(to); column++) {
    const [first, end] = [sentUpTo(column), sentUpTo(column + 1)];
    if (first === end) continue;
    for (const sender of lanes.addresses) {
      const counts = phases.map((phase) => {
        const indexes = index.get(keyOf(sender, phase));
        return indexes ? countIndexesBelow(indexes, end) - countIndexesBelow(indexes, first) : 0;
      });
      max = Math.max(
        max,
        counts.reduce((sum, n) => sum + n, 0),
      );
      bars.push({ x: column * width, sender, counts });
    }
  }
  const paths = { 'phase-1': '', 'phase-2': '', 'phase-3': '', reject: '', pulse: '', client: '' };
  const tallest = lanes.gap * 0.72;
  for (const { x, sender, counts } of bars) {
    let y = laneY(lanes, sender);
    phases.forEach((phase, i) => {
      if (!counts[i]) return;
      const height = (counts[i] / max) * tallest;
      y -= height;
      paths[phase] +=
        `M${roundToHundredths(x)} ${roundToHundredths(y)}h${roundToHundredths(width - 1)}v${roundToHundredths(height)}h${roundToHundredths(1 - width)}z`;
    });
  }
  return paths;
}
