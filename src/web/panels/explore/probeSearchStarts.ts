import { isInformativeResult, PROBE_BOUNDS } from '#engine/scenario/explore/startingPoints';
import type { ExploreRequest, Explorer } from '#engine/scenario/explore/types';
import type { SearchStart } from './searchStarts';

/**
 * Runs a small search from each start and reports the first informative one, or null.
 * @param isWanted if it returns false, `onResult` is not called
 */
export function probeSearchStarts(
  explorer: Explorer,
  request: ExploreRequest,
  starts: readonly SearchStart[],
  isWanted: () => boolean,
  onResult: (start: SearchStart | null) => void,
): void {
  const bounds = { ...request.bounds, ...PROBE_BOUNDS };

  function tryFrom(nth: number): void {
    const start = starts[nth];
    if (!start) {
      onResult(null);
      return;
    }
    explorer.explore(
      { ...request, snapshot: start.snapshot, bounds, shortest: false },
      {
        progress: () => {},
        found(finding) {
          if (!isWanted()) return;
          if (isInformativeResult(finding)) onResult(start);
          else tryFrom(nth + 1);
        },
        failed: () => isWanted() && onResult(null),
      },
    );
  }

  tryFrom(0);
}
