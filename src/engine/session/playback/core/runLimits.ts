import type { Branch } from '../../../history/branch.ts';
import { MAX_RUN_EVENTS } from '../../../scenario/sharing/replay.ts';

/** Whether memory is nearly full; undefined if the browser does not report it. */
export type MemoryCheck = () => boolean | undefined;

const WARN_EVERY_EVENTS = 50_000;
/**
 * The number of events at which to warn about memory if the browser does not report its memory use.
 * A run this long may be too much for a small computer.
 */
const FALLBACK_WARNING_EVENTS = 500_000;

/**
 * Returns a warning if the run is about to grow too long to be saved or to fit in memory, or null
 * otherwise.
 */
export function getRunLimitWarning(
  { eventIndex, length }: Pick<Branch, 'eventIndex' | 'length'>,
  isMemoryTight: MemoryCheck,
): string | null {
  if (eventIndex === 0 || eventIndex < length || eventIndex % WARN_EVERY_EVENTS !== 0) return null;
  if (eventIndex % MAX_RUN_EVENTS === 0)
    return `Stopped at event ${eventIndex}. A run of more than ${MAX_RUN_EVENTS} events cannot be saved.`;
  return (isMemoryTight() ?? eventIndex === FALLBACK_WARNING_EVENTS)
    ? `Stopped at event ${eventIndex}: this page may soon run out of memory. Save the run with Share… before you continue.`
    : null;
}
