import { listBetween, listFaultsBetween } from '#engine/history/traceQueries';
import { type Band, divideIntoBands } from '#engine/narration/facts/bands/divideIntoBands';
import type { ColumnSource } from '../columns/columnParts.ts';

/**
 * The number of finished rounds that stay in the timeline while *Keep sending* generates requests.
 */
const MAX_PAST_BANDS = 2;

/**
 * Returns the finished rounds to show before the current one while *Keep sending* generates
 * requests. These are the last few since the latest fault, and all from the event `firstCited` on,
 * because the caption refers to them.
 */
export function listPastBands(
  source: ColumnSource,
  slot: number | null,
  open: Band,
  firstCited: number,
): readonly Band[] {
  const { trace, eventIndex, snapshot } = source;
  const pastEnd = open.firstStep - 1;
  // Each routine request is a story of its own, so the division has to begin at an earlier one.
  // A band may hold a request of every client.
  const requestCount = MAX_PAST_BANDS * snapshot.world.clerks.length;
  const [oldestRequest] = listBetween(trace.requests, 0, pastEnd, requestCount);
  const since = Math.min(firstCited, oldestRequest?.eventIndex ?? Infinity);
  const past = divideIntoBands(source, slot, since)
    .bands.filter(({ firstStep }) => firstStep <= pastEnd)
    .map((band) => ({ ...band, lastStep: Math.min(band.lastStep, pastEnd) }));
  // A round that a fault hits needs the whole width for its timeouts.
  const faultStep = listFaultsBetween(trace, since, eventIndex).at(-1)?.eventIndex ?? 0;
  const latest = past.slice(-MAX_PAST_BANDS).filter(({ lastStep }) => lastStep >= faultStep);
  return past.filter((band) => latest.includes(band) || band.lastStep >= firstCited);
}
