/*
 * Builds the model of the playback slider's track, which gives an overview of the run. The track
 * has a segment for each request, and a line under each outage.
 */

import { greatest } from 'd3-array';
import type { BranchRecords } from '#engine/history/branchRecords';
import type { RunTrace, TracedRequest } from '#engine/history/runTrace';
import { type ClusterStanding, isPresent, type SlotEvent } from '#engine/history/slotTrace';
import { countRequests, countSlotEvents } from '#engine/history/traceQueries';
import { findRequestDecision } from '#engine/narration/facts/slots/firstDecisions';

export interface MapSource {
  readonly trace: RunTrace;
  readonly records: Pick<BranchRecords, 'eventAt'>;
  /**
   * The index of the last event on the slider's track. While a run is being replayed, `trace`
   * already contains later events.
   */
  readonly length: number;
}

/** A range of the run, given as event indices. */
export interface Extent {
  readonly from: number;
  readonly to: number;
}

/**
 * A section of the playback slider's track that covers a group of overlapping requests. It starts
 * at the group's first request, and ends where the next group begins.
 */
export interface Segment extends Extent {
  readonly requests: readonly TracedRequest[];
}

/**
 * The number of requests after which a new segment of the slider starts, even if the requests
 * overlap. With several busy clients, the overlap would otherwise never end.
 */
const STREAM_SEGMENT = 10;
/**
 * The minimum width of a segment on the slider's track, in em. Narrower segments would turn the
 * track into a dotted line.
 */
const MIN_SEGMENT_WIDTH = 1.2;

const getStandingAt = ({ slotEvents }: RunTrace, eventIndex: number): ClusterStanding =>
  (slotEvents[countSlotEvents(slotEvents, eventIndex) - 1] as SlotEvent).after;

function overlapsPrevious(trace: RunTrace, index: number): boolean {
  const previous = trace.requests[index - 1];
  const request = trace.requests[index];
  if (!previous || !request) return false;
  if (request.call && request.call.clerk === previous.call?.clerk) return false;
  const decision = findRequestDecision(trace, previous);
  if (decision) return decision.eventIndex > request.eventIndex;
  // A request that is never decided counts as finished once another value is decided.
  const before = getStandingAt(trace, previous.eventIndex);
  return getStandingAt(trace, request.eventIndex).decidedCount === before.decidedCount;
}

function continuesSegment(trace: RunTrace, index: number): boolean {
  const cutsStream = index % STREAM_SEGMENT === 0 && overlapsPrevious(trace, index - 1);
  return !cutsStream && overlapsPrevious(trace, index);
}

/**
 * Returns the segment of the slider's track (a group of overlapping requests) that contains this
 * event, or null if the event comes before the first request.
 */
export function findSegment({ trace, length }: MapSource, eventIndex: number): Segment | null {
  const count = countRequests(trace, length);
  let end = Math.min(count, countRequests(trace, eventIndex));
  if (end === 0) return null;
  let first = end - 1;
  while (continuesSegment(trace, first)) first--;
  while (end < count && continuesSegment(trace, end)) end++;
  return {
    from: (trace.requests[first] as TracedRequest).eventIndex,
    to: Math.min(length, trace.requests[end]?.eventIndex ?? length),
    requests: trace.requests.slice(first, end),
  };
}

/**
 * Lists the segments of the slider's track that are wide enough to distinguish when the track is
 * `width` em wide. The running time depends on the width, and not on the length of the run.
 */
export function listSegments(source: MapSource, width: number): readonly Segment[] {
  const minLength = (MIN_SEGMENT_WIDTH * source.length) / width;
  const segments: Segment[] = [];
  let at = source.trace.requests[0]?.eventIndex ?? Infinity;
  while (at < source.length) {
    const segment = findSegment(source, at) as Segment;
    if (segment.to - segment.from >= minLength) segments.push(segment);
    at = Math.max(segment.to, at + minLength);
  }
  return segments;
}

/** Lists the ranges of events during which some server was down or cut off by a partition. */
export function listOutages({ trace, length }: MapSource): readonly Extent[] {
  const outages: Extent[] = [];
  let from: number | null = null;
  for (const at of trace.actions.filter((one) => one <= length)) {
    const isComplete = getStandingAt(trace, at).servers.every(isPresent);
    if (isComplete && from !== null) outages.push({ from, to: at });
    from = isComplete ? null : (from ?? at);
  }
  return from === null ? outages : [...outages, { from, to: length }];
}

/**
 * Returns the request whose colour a segment of the slider takes at `eventIndex`. This is the
 * request that was most recently sent or decided, so that a request that lost a race does not keep
 * the colour.
 */
export function findCurrentRequest(
  { trace }: MapSource,
  { requests }: Segment,
  eventIndex: number,
): TracedRequest | undefined {
  function getLatestEvent(request: TracedRequest): number {
    const decidedAt = findRequestDecision(trace, request)?.eventIndex ?? Infinity;
    return decidedAt <= eventIndex ? decidedAt : request.eventIndex;
  }
  return greatest(
    requests.filter((request) => request.eventIndex <= eventIndex),
    getLatestEvent,
  );
}
