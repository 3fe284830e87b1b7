import { createAppendOnlyFilter } from '../../session/selectors/appendOnlyIndex';
import type { TraceMark } from '../../session/selectors/runTrace';
import type { Address } from '../../sim/address';
import type { Micros } from '../../sim/time';

/** A period in which a server was up, crashed or paused. `to` is null while it lasts. */
export interface StatusInterval {
  readonly from: Micros;
  readonly to: Micros | null;
  readonly status: 'up' | 'crashed' | 'paused';
}

const STATUS_AFTER: Partial<Record<TraceMark['kind'], StatusInterval['status']>> = {
  crash: 'crashed',
  restart: 'up',
  pause: 'paused',
  resume: 'up',
};

const getStatusChanges = createAppendOnlyFilter(({ kind }: TraceMark) => kind in STATUS_AFTER);

/** The consecutive intervals of one server or clerk. */
export interface Lifeline {
  readonly server: Address;
  readonly intervals: readonly StatusInterval[];
}

/** One lifeline per address, up to `eventIndex`. */
export function getLifelines(
  marks: readonly TraceMark[],
  addresses: readonly Address[],
  eventIndex: number,
): Lifeline[] {
  const lifelines = addresses.map((server) => ({
    server,
    intervals: [{ from: 0, to: null, status: 'up' }] as StatusInterval[],
  }));
  for (const mark of getStatusChanges(marks)) {
    if (mark.eventIndex > eventIndex) break;
    const status = STATUS_AFTER[mark.kind];
    if (!status) continue;
    const lifeline = lifelines.find(({ server }) => server === mark.server);
    if (lifeline) appendInterval(lifeline.intervals, mark.at, status);
  }
  return lifelines;
}

function appendInterval(
  intervals: StatusInterval[],
  at: Micros,
  status: StatusInterval['status'],
): void {
  const last = intervals[intervals.length - 1];
  if (!last || last.status === status) return;
  if (last.from === at) intervals.pop();
  else intervals[intervals.length - 1] = { ...last, to: at };
  intervals.push({ from: at, to: null, status });
}
