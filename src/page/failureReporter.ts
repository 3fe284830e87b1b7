import type { Explorer } from '../scenario/explore/types';
import type { Session } from '../session/session';

/** Reports unexpected errors, telling the user how to continue without losing the run. */
export interface FailureReporter {
  report(error: Error): Promise<void>;
  /** Reports a new deployment if it is the cause of a failed search. */
  wrapExplorer(explorer: Explorer): Explorer;
}

/**
 * @param isUpdated whether a newer version is deployed, in which case this version's chunks may be
 * gone
 */
export function createFailureReporter(
  session: Session,
  isUpdated: () => Promise<boolean>,
): FailureReporter {
  async function reportIfUpdated(): Promise<boolean> {
    const updated = await isUpdated().catch(() => false);
    if (updated)
      session.notices.report({
        title: 'Paxoscope has been updated',
        reason: 'This page is the one from before, and can no longer load all of its parts.',
        recovery: 'reloading',
      });
    return updated;
  }

  return {
    async report(error) {
      session.playback.pause();
      if (await reportIfUpdated()) return;
      session.notices.report({
        title: 'Something in the page failed',
        reason: error.message,
        recovery: 'saving',
      });
    },
    wrapExplorer: (explorer) => ({
      ...explorer,
      explore: (request, listener) =>
        explorer.explore(request, {
          ...listener,
          failed: async (reason) =>
            listener.failed(
              (await reportIfUpdated()) ? 'The page has to be reloaded first.' : reason,
            ),
        }),
    }),
  };
}
