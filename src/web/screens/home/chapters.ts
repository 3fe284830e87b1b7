import type { SlotEvent } from '#engine/history/slotTrace';
import { countRequests } from '#engine/history/traceQueries';
import type { SessionState } from '#engine/session/state/state';
import type { OperationKind } from '#protocols/shared/kv/index';
import { NO_OP } from '#protocols/shared/value';

/**
 * The requests that the client in the home page's demo sends, in order. Each gets a different
 * colour.
 */
export const REQUESTS: readonly (readonly [OperationKind, key: string, value: string])[] = [
  ['put', 'a', '1'],
  ['put', 'b', '2'],
  ['append', 'a', 'z'],
  ['put', 'b', '3'],
  ['put', 'a', '2'],
  ['append', 'a', 'y'],
];

/**
 * The index in `REQUESTS` of the request whose proposer crashes in phase 1, which leaves a hole in
 * the log. It is the last request of the home page's demo.
 */
export const INTERRUPTED_REQUEST = 3;

type Trace = SessionState['trace'];

interface Chapter {
  readonly title: string;
  /** The number of events in this chapter of the demo, if the visitor does not interfere. */
  readonly events: number;
  /**
   * Returns the index of the chapter's first event, or undefined if the run has not reached the
   * chapter.
   */
  findStart(trace: Trace): number | undefined;
}

/** The chapters of the demo run on the home page. Each introduces one idea. */
export const CHAPTERS: readonly Chapter[] = [
  { title: 'One request', events: 24, findStart: (trace) => findRequest(trace, 0) },
  { title: 'The log grows, and forgets', events: 48, findStart: (trace) => findRequest(trace, 1) },
  {
    title: 'A server crashes',
    events: 17,
    findStart: (trace) => findRequest(trace, INTERRUPTED_REQUEST),
  },
  { title: 'A hole appears', events: 12, findStart: (trace) => findAfterCrash(trace, skipsSlot) },
  { title: 'A no-op fills it', events: 15, findStart: (trace) => findAfterCrash(trace, isNoOp) },
];

export interface FilmPosition {
  /**
   * The current chapter, as an index into `CHAPTERS`. It is null once the visitor has taken over
   * and the run has continued past the demo's last chapter.
   */
  readonly chapter: number | null;
  /** How much of the chapter has been played, from 0 to 1. */
  readonly progress: number;
}

/**
 * Returns the current chapter of the home page's demo, and the progress within it. This is derived
 * from what has happened in the run, so it stays correct when the visitor interferes.
 */
export function findFilmPosition({ trace, eventIndex }: SessionState): FilmPosition {
  const isPastFilm = countRequests(trace, eventIndex) > INTERRUPTED_REQUEST + 1;
  if (isPastFilm) return { chapter: null, progress: 0 };
  let position: FilmPosition = { chapter: 0, progress: 0 };
  for (const [chapter, { events, findStart }] of CHAPTERS.entries()) {
    const start = findStart(trace);
    if (start === undefined || start > eventIndex) break;
    position = { chapter, progress: Math.min(1, (eventIndex - start + 1) / events) };
  }
  return position;
}

const findRequest = ({ requests }: Trace, request: number): number | undefined =>
  requests[request]?.eventIndex;

function findAfterCrash(trace: Trace, matches: (event: SlotEvent) => boolean): number | undefined {
  const since = findRequest(trace, INTERRUPTED_REQUEST) ?? Number.POSITIVE_INFINITY;
  return trace.slotEvents.find((event) => event.eventIndex > since && matches(event))?.eventIndex;
}

/** Whether the event is a proposal that skips over an instance that no server has decided yet. */
const skipsSlot = (event: SlotEvent): boolean =>
  event.kind === 'proposal' && event.slot > event.after.decidedCount;

const isNoOp = (event: SlotEvent): boolean => event.kind === 'proposal' && event.value === NO_OP;
