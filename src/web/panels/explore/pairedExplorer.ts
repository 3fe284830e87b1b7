import type { Explorer, SearchResult } from '#engine/scenario/explore/types';

/** Random walks cache every server state they meet, which the state limit does not bound. */
const WALKING_SECONDS = 10;

/**
 * Runs random walks in `walker` on a second core while `searcher` does breadth-first search. Counts
 * and proofs come only from the searcher. The walker's run is used if the searcher hits a limit
 * without finding one. Without a walker, the searcher works alone.
 */
export function createPairedExplorer(searcher: Explorer, walker: Explorer | undefined): Explorer {
  if (!walker) return searcher;
  return {
    explore(request, listener) {
      let isWalking = false;
      let walked: SearchResult | null = null;
      walker.stop();

      const walk = (): void => {
        isWalking = true;
        const bounds = { ...request.bounds, seconds: WALKING_SECONDS };
        walker.explore(
          { ...request, bounds, shortest: false, onlyWalks: true },
          {
            progress() {},
            found(finding) {
              if (finding.run) walked = finding;
            },
            // The main search is complete without the walker.
            failed() {},
          },
        );
      };

      searcher.explore(request, {
        progress(progress) {
          if (progress.phase === 'breadth' && !isWalking) walk();
          if (walked && !request.shortest) searcher.stop();
          listener.progress(progress);
        },
        found(finding) {
          walker.stop();
          const { verdict, states, transitions, seconds, bytes } = finding;
          listener.found(
            walked && verdict === 'bounded'
              ? { ...walked, states, transitions, seconds, bytes }
              : finding,
          );
        },
        failed(reason) {
          walker.stop();
          listener.failed(reason);
        },
      });
    },
    stop: searcher.stop,
  };
}
