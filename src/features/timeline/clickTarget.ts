import type { PageSession } from '../../page/pageSession';
import { findLastEventByTime } from './traceQueries';

/** The event index of the mark that contains an element, or null. */
export function getMarkEventIndex(target: EventTarget): number | null {
  const mark = target instanceof Element ? target.closest<SVGElement>('[data-depth]') : null;
  return mark ? Number(mark.dataset.depth) : null;
}

const MAX_LOOK_BACK_EVENTS = 5_000;

/** The clicked mark's event, else the server's last event before `time`, else null. */
export function resolveClickTarget(
  session: PageSession,
  mark: number | null,
  time: number,
  server: number | null,
) {
  if (mark !== null) return { kind: 'event', depth: mark } as const;
  if (server === null) return null;
  const { eventIndex } = session.store.getState();
  const last = findLastEventByTime(time, eventIndex, session.record.eventAt);
  for (let at = last; at > Math.max(0, last - MAX_LOOK_BACK_EVENTS); at--) {
    if (session.record.recordAt(at)?.node === server) return { kind: 'event', depth: at } as const;
  }
  return null;
}
