import type { SlotEvent } from '#engine/history/slotTrace';
import { countRequests } from '#engine/history/traceQueries';
import type { SessionState } from '#engine/session/state/state';
import type { OperationKind } from '#protocols/shared/kv/index';
import { NO_OP } from '#protocols/shared/value';

/** The requests that Home's client sends in turn. Each gets a different colour. */
export const REQUESTS: readonly (readonly [OperationKind, key: string, value: string])[] = [
  ['put', 'a', '1'],
  ['put', 'b', '2'],
  ['append', 'a', 'z'],
  ['put', 'b', '3'],
  ['put', 'a', '2'],
  ['append', 'a', 'y'],
];

/** The proposer of this request crashes in phase 1, which leaves a hole. The film ends with it. */
export const INTERRUPTED_REQUEST = 3;

type Trace = SessionState['trace'];

interface Chapter {
  readonly title: string;
  /** How many events it lasts if the visitor only watches. */
  readonly events: number;
  /** Its first event. Undefined if the run has not come to that. */
  findStart(trace: Trace): number | undefined;
}

/** Each chapter of Home's film adds one idea. */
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
  /** An index into `CHAPTERS`. Null once the visitor's own run has outlasted the film. */
  readonly chapter: number | null;
  /** How much of the chapter has been played, from 0 to 1. */
  readonly progress: number;
}

/** The position follows from what has happened in the run, so it survives the visitor's clicks. */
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

/** A server proposes beyond an instance that nobody has decided. */
const skipsSlot = (event: SlotEvent): boolean =>
  event.kind === 'proposal' && event.slot > event.after.decidedCount;

const isNoOp = (event: SlotEvent): boolean => event.kind === 'proposal' && event.value === NO_OP;
