import { bisector, bisectRight } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import { describeMessage } from '../../cluster/presenters';
import { clamp } from '../../lib/geometry';
import { renderPhrase, toPhrase } from '../../paxos/phrase';
import { getLogEntryLabel } from '../../paxos/valueLabels';
import type { ClusterEvent } from '../../protocol-api/world';
import { groupFaults } from '../../session/facts/faults';
import { isRepair } from '../../session/facts/recentEvents';
import type { BranchRecords } from '../../session/history/branchRecords';
import type { Action } from '../../session/history/externalEvents';
import type { RunTrace, TracedRequest } from '../../session/history/runTrace';
import { describeFault } from '../../session/sentences/faultWords';
import { formatAddress } from '../../sim/address';
import { getTextWidth } from '../../ui/diagrams/textWidth';

/** A request, a fault or a repair on the slider, or several that have no room of their own. */
export interface RunMark {
  readonly kind: 'request' | 'fault' | 'repair' | 'several';
  readonly text: string;
  readonly name: string;
  /** How many requests, faults and repairs it stands for. */
  readonly count: number;
  /** Of the first that it stands for. */
  readonly eventIndex: number;
  readonly request?: TracedRequest | undefined;
  /** In em. */
  readonly left: number;
  readonly width: number;
}

type Unplaced = Omit<RunMark, 'left' | 'width'>;

interface MarkSource {
  readonly trace: Pick<RunTrace, 'requests' | 'actions' | 'messages'>;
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

const REQUEST_BISECTOR = bisector(({ eventIndex }: TracedRequest) => eventIndex);

const getMarkWidth = (text: string): number =>
  clamp(getTextWidth(text) + PADDING, MIN_WIDTH, MAX_WIDTH);

function describeRequest(request: TracedRequest): Unplaced {
  const { text } = getLogEntryLabel(request.value);
  const { eventIndex } = request;
  return {
    kind: 'request',
    text,
    name: `Go to the outcome of ${text}`,
    count: 1,
    eventIndex,
    request,
  };
}

/** Several faults stay red. */
const merge = (first: Unplaced, count: number): Unplaced => ({
  ...first,
  kind: first.kind === 'fault' ? 'fault' : 'several',
  text: `+${Math.min(count, 999)}`,
  name: `${first.name}, the first of ${count} requests and faults`,
  count,
});

/**
 * Where there is no room for all, the faults and repairs keep their marks, and the requests share
 * what is left between them. The work depends on the width, in em, and not on the length of the run.
 */
export function layoutRunMarks(source: MarkSource, width: number): readonly RunMark[] {
  const { requests, actions } = source.trace;
  const all = placeInOrder(source, width);
  const actionCount = bisectRight(actions, source.length);
  const ownMarks = all.filter(({ request, count }) => !request && count === 1);
  if (ownMarks.length === actionCount || requests.length === 0) return all;

  const faults = placeInOrder({ ...source, trace: { ...source.trace, requests: [] } }, width);
  return [...faults, undefined].flatMap((next, index) => [
    ...placeRequestsBetween(source, width, faults[index - 1], next),
    ...(next ? [next] : []),
  ]);
}

/** One mark for the requests between two faults' marks, or none if there is no room. */
function placeRequestsBetween(
  { trace: { requests }, length }: MarkSource,
  width: number,
  previous: RunMark | undefined,
  next: RunMark | undefined,
): readonly RunMark[] {
  const start = REQUEST_BISECTOR.right(requests, previous?.eventIndex ?? 0);
  const count = REQUEST_BISECTOR.right(requests, next?.eventIndex ?? length) - start;
  const first = requests[start];
  if (!first || count === 0) return [];
  const mark = count > 1 ? merge(describeRequest(first), count) : describeRequest(first);
  const own = getMarkWidth(mark.text);
  const minLeft = previous ? previous.left + previous.width + GAP : 0;
  const maxLeft = (next ? next.left - GAP : width) - own;
  if (maxLeft < minLeft) return [];
  const left = clamp((width * first.eventIndex) / length - own / 2, minLeft, maxLeft);
  return [{ ...mark, left, width: own }];
}

function placeInOrder({ trace, records, length }: MarkSource, width: number): readonly RunMark[] {
  const { requests, actions } = trace;
  const toX = scaleLinear([0, Math.max(1, length)], [0, width]);
  const countRequests = (at: number): number => REQUEST_BISECTOR.right(requests, at);

  function describeNext(after: number): Unplaced | null {
    const request = requests[countRequests(after)];
    const eventIndex = actions[bisectRight(actions, after)] ?? Infinity;
    // The records of a run that is being replayed are ahead of its published length.
    if (Math.min(request?.eventIndex ?? Infinity, eventIndex) > length) return null;
    if (request && request.eventIndex < eventIndex) return describeRequest(request);
    const event = records.eventAt(eventIndex);
    if (!event) return null;
    const action = {
      eventIndex,
      event,
      message: 'wire' in event ? trace.messages[event.wire - 1] : undefined,
    };
    const faults = groupFaults([action]).map((fault) => describeFault(fault, 'past'));
    return {
      kind: isRepair(action) ? 'repair' : 'fault',
      text: getActionText(action),
      name: `Go to where ${faults.join()}`,
      count: 1,
      eventIndex,
    };
  }

  const marks: RunMark[] = [];
  let right = -GAP;
  for (let next = describeNext(0); next; ) {
    const own = getMarkWidth(next.text);
    // The last mark needs no room after it, so its word stays above its dot.
    const following = describeNext(next.eventIndex);
    const roomForLater = following ? MERGED_WIDTH + 2 : 0;
    const followingWidth = Math.max(MERGED_WIDTH, getMarkWidth(following?.text ?? ''));
    const left = Math.max(
      right + GAP,
      Math.min(toX(next.eventIndex) - own / 2, width - own - roomForLater),
    );
    // What would be pushed too far, or off the end, is merged with it.
    const isLast = left + own + GAP + followingWidth > width;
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
        ? { ...merge(next, count), left, width: Math.max(MERGED_WIDTH, own) }
        : { ...next, left, width: own };
    marks.push(mark);
    right = left + mark.width;
    next = describeNext(last);
  }
  return marks;
}
