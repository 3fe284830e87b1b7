import { useEffect, useState } from 'react';
import { type Comparison, compareRuns } from '#engine/session/comparison/compareRuns';
import { startTimeBudget } from '#engine/session/playback/core/chunkedWork';
import type { OtherRun } from '#engine/session/state/state';
import { usePageSession } from '../../../hooks/useSession.ts';
import { yieldToBrowser } from '../../../services/browser.ts';

/**
 * Compares the open run with another one, a little at a time. Returns the fraction of the work that
 * is done, and then the comparison. The work ends when the component is removed.
 */
export function useComparison(other: OtherRun): Comparison | number {
  const page = usePageSession();
  const [latest, setLatest] = useState<{ other: OtherRun; result: Comparison | number }>();
  useEffect(() => {
    let isWanted = true;
    async function compare(): Promise<void> {
      const work = compareRuns(page, other, page.frames.now);
      for (await yieldToBrowser(); isWanted; await yieldToBrowser()) {
        const hasTime = startTimeBudget(page.frames);
        let next = work.next();
        while (!next.done && hasTime()) next = work.next();
        setLatest({ other, result: next.value });
        if (next.done) return;
      }
    }
    compare().catch((error: Error) => {
      page.openForm(null);
      page.reportError(error);
    });
    return () => {
      isWanted = false;
    };
  }, [page, other]);
  return latest && latest.other === other ? latest.result : 0;
}
