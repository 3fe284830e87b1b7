import { range, sort } from 'd3-array';
import { type Box, boxesOverlap, segmentCrossesBox } from '#lib/geometry';
import { getTextWidth } from '../../textWidth.ts';
import type { ArrowLayout } from './layout.ts';
import { listTakenBoxes, type Tokens } from './placeTokens.ts';

// All lengths are in em.

/** The requests that a client has not sent yet. */
interface ClientQueue {
  readonly lane: number;
  /** The texts of the first queued requests, in order. */
  readonly requests: readonly string[];
  readonly length: number;
}

interface PlacedQueuePart {
  /**
   * Whether this part of a client's queue is a request, which is drawn as a small box, or plain
   * text around the requests, such as "queued" or "+1".
   */
  readonly kind: 'request' | 'words';
  readonly text: string;
  readonly box: Box;
}

type QueuePart = Omit<PlacedQueuePart, 'box'>;

const HEIGHT = 1.3;
/**
 * How far the boxes of a client's queued requests extend above the client's lane, in em. The
 * brackets that name the phases are just above that.
 */
const ABOVE_LANE = 0.35;
const PADDING = 0.35;
const GAP = 0.2;
const CLEARANCE = 0.4;
/**
 * Where a client's queue of requests normally begins, as a fraction of the current round's width.
 * At that position it fits between the request's arrow and the reply's arrow.
 */
const USUAL_SHARE = 0.36;
/** The distance, in em, between the positions that are tried for a client's queue of requests. */
const STRIDE = 0.5;
/**
 * The maximum width of the box for one queued request, in em. A wider box would crowd out the
 * others.
 */
const MAX_CHIP_WIDTH = 8;

/** The ways to write a client's queue, longest first: "queued a=y a=z", "queued a=y +1" and "2 queued". */
function listWordings({ requests, length }: ClientQueue): readonly (readonly QueuePart[])[] {
  const firstTooLong = requests.findIndex((text) => getTextWidth(text) > MAX_CHIP_WIDTH);
  const maxCount = firstTooLong < 0 ? requests.length : firstTooLong;
  const withChips = range(maxCount, 0, -1).map((count): readonly QueuePart[] => [
    { kind: 'words', text: 'queued' },
    ...requests.slice(0, count).map((text) => ({ kind: 'request', text }) as const),
    ...(count < length ? [{ kind: 'words', text: `+${length - count}` } as const] : []),
  ]);
  return [...withChips, [{ kind: 'words', text: `${length} queued` }]];
}

function lineUp(parts: readonly QueuePart[], start: number, y: number): readonly PlacedQueuePart[] {
  let x = start;
  return parts.map((part) => {
    const box = { x, y, width: getTextWidth(part.text) + 2 * PADDING, height: HEIGHT };
    x += box.width + GAP;
    return { ...part, box };
  });
}

/**
 * Whether nothing is drawn in or close to a box on this lane. That includes timer bars, which run
 * along the lane itself.
 */
function isFree(layout: ArrowLayout, taken: readonly Box[], lane: number, box: Box): boolean {
  const { arrows, model, xOf } = layout;
  const padded = { ...box, x: box.x - CLEARANCE, width: box.width + 2 * CLEARANCE };
  const isOnTimer = model.waits?.some(
    ({ from, to, ...wait }) =>
      wait.lane === lane && xOf(from.step) < padded.x + padded.width && xOf(to.step) > padded.x,
  );
  return (
    !isOnTimer &&
    !taken.some((other) => boxesOverlap(padded, other)) &&
    !arrows.some((arrow) => segmentCrossesBox(arrow, padded))
  );
}

/**
 * Places a client's queue of requests on its lane, in the longest form that fits.
 * @param taken the boxes of everything else that is drawn, except the arrows
 */
function placeQueue(
  layout: ArrowLayout,
  taken: readonly Box[],
  queue: ClientQueue,
): readonly PlacedQueuePart[] {
  const y = layout.lanes.yOf(queue.lane) - ABOVE_LANE;
  const usualX = layout.left + USUAL_SHARE * (layout.width - layout.left);
  const starts = sort(range(layout.left, layout.width, STRIDE), (x) => Math.abs(x - usualX));
  for (const parts of listWordings(queue)) {
    const { box: last } = lineUp(parts, 0, y).at(-1) as PlacedQueuePart;
    const width = last.x + last.width;
    const start = starts.find(
      (x) =>
        x + width + CLEARANCE <= layout.width &&
        isFree(layout, taken, queue.lane, { x, y, width, height: HEIGHT }),
    );
    if (start !== undefined) return lineUp(parts, start, y);
  }
  return [];
}

/**
 * Places each client's queue of unsent requests on the client's lane in the current round, naming
 * as many requests as fit without covering anything. A queue gets no `parts` if not even its count,
 * such as "2 queued", fits.
 */
export function placeQueues(
  layout: ArrowLayout,
  tokens: Tokens,
  queues: readonly ClientQueue[],
): readonly (ClientQueue & { readonly parts: readonly PlacedQueuePart[] })[] {
  const taken = listTakenBoxes(layout, tokens);
  const withLanes = queues.filter(({ lane }) => layout.model.lanes.some(({ id }) => id === lane));
  return withLanes.map((queue) => {
    const parts = placeQueue(layout, taken, queue);
    taken.push(...parts.map(({ box }) => box));
    return { ...queue, parts };
  });
}
