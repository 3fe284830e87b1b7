import { bisector, bisectRight } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import { describeMessage } from '../../cluster/presenters';
import { clamp } from '../../lib/geometry';
import { renderPhrase, toPhrase } from '../../paxos/phrase';
import { getLogEntryLabel } from '../../paxos/valueLabels';
import type { ClusterEvent } from '../../protocol-api/world';
import { type Action, isRepair } from '../../session/explanation/recentEvents';
import type { BranchRecords } from '../../session/indexes/branchRecords';
import type { RunTrace, TracedRequest } from '../../session/indexes/runTrace';
import { summarizeActions } from '../../session/narration/describeActions';
import { formatAddress } from '../../sim/address';
import { getTextWidth } from '../../ui/diagrams/textWidth';

/** A request, a fault or a repair on the slider, or several that have no room of their own. */
export interface RunMark {
  readonly kind: 'request' | 'fault' | 'repair' | 'several';
  readonly text: string;
  readonly name: string;
  /** Of the first that it stands for. */
  readonly eventIndex: number;
  readonly request?: TracedRequest | undefined;
  /** In em. */
  readonly left: number;
  readonly width: number;
}

interface MarkSource {
  readonly trace: RunTrace;
  readonly records: Pick<BranchRecords, 'eventAt'>;
  readonly length: number;
}

/** In em: between two marks, and how far one may move right before it is merged instead. */
const GAP = 0.2;
const MAX_SHIFT = 4.5;
const MIN_WIDTH = 2;
const MAX_WIDTH = 6.5;
const PADDING = 0.8;
const MERGED_WIDTH = 2.8;

const NETWORK_TEXTS: Partial<Record<ClusterEvent['type'], string>> = {
  partition: 'split',
  mend: 'heal',
};

function getActionText({ event, message }: Action): string {
  if (event.type === 'crash') return `✕ ${formatAddress(event.node)}`;
  if (event.type === 'restart') return `↻ ${formatAddress(event.node)}`;
  const dropped =
    event.type === 'drop' &&
    message &&
    `✕ ${renderPhrase(toPhrase(describeMessage(message.message).name))}`;
  if (dropped && getTextWidth(dropped) + PADDING <= MAX_WIDTH) return dropped;
  return NETWORK_TEXTS[event.type] ?? event.type;
}

/** The work depends on the width, in em, and not on the length of the run. */
export function layoutRunMarks(
  { trace, records, length }: MarkSource,
  width: number,
): readonly RunMark[] {
  const { requests, actions } = trace;
  const toX = scaleLinear([0, Math.max(1, length)], [0, width]);
  const countRequests = (at: number): number =>
    bisector(({ eventIndex }: TracedRequest) => eventIndex).right(requests, at);

  function describeNext(after: number): Omit<RunMark, 'left' | 'width'> | null {
    const request = requests[countRequests(after)];
    const eventIndex = actions[bisectRight(actions, after)] ?? Infinity;
    // The records of a run that is being replayed are ahead of its published length.
    if (Math.min(request?.eventIndex ?? Infinity, eventIndex) > length) return null;
    if (request && request.eventIndex < eventIndex) {
      const { text } = getLogEntryLabel(request.value);
      return {
        kind: 'request',
        text,
        name: `Go to the outcome of ${text}`,
        eventIndex: request.eventIndex,
        request,
      };
    }
    const event = records.eventAt(eventIndex);
    if (!event) return null;
    const action = {
      eventIndex,
      event,
      message: 'wire' in event ? trace.messages[event.wire - 1] : undefined,
    };
    return {
      kind: isRepair(action) ? 'repair' : 'fault',
      text: getActionText(action),
      name: `Go to where ${summarizeActions([action])}`,
      eventIndex,
    };
  }

  const marks: RunMark[] = [];
  let right = -GAP;
  for (let next = describeNext(0); next; ) {
    const own = clamp(getTextWidth(next.text) + PADDING, MIN_WIDTH, MAX_WIDTH);
    // The last mark needs no room after it, so its word stays above its dot.
    const roomForLater = describeNext(next.eventIndex) ? MERGED_WIDTH + 2 : 0;
    const left = Math.max(
      right + GAP,
      Math.min(toX(next.eventIndex) - own / 2, width - own - roomForLater),
    );
    // What would be pushed too far, or off the end, is merged with it.
    const isLast = left + own + GAP + MAX_WIDTH > width + 1;
    const last = isLast
      ? length
      : clamp(toX.invert(left + own - MAX_SHIFT), next.eventIndex, length);
    const count =
      countRequests(last) -
      countRequests(next.eventIndex - 1) +
      bisectRight(actions, last) -
      bisectRight(actions, next.eventIndex - 1);
    const mark: RunMark =
      count > 1
        ? {
            ...next,
            kind: 'several',
            text: `+${Math.min(count, 999)}`,
            name: `${next.name}, the first of ${count} requests and faults`,
            left,
            width: Math.max(MERGED_WIDTH, own),
          }
        : { ...next, left, width: own };
    marks.push(mark);
    right = left + mark.width;
    next = describeNext(last);
  }
  return marks;
}
