import type { Session } from '#engine/session/session';
import { DownloadError } from './loadCode.ts';

/** Reports an unexpected error, telling the user how to continue without losing the run. */
export function reportFailure({ playback, notices }: Session, error: Error): void {
  // A failed download leaves a replay intact, but any other error may have ended it.
  if (error instanceof DownloadError) playback.pause();
  else playback.cancel();
  notices.report(
    error instanceof DownloadError
      ? {
          title: error.message,
          reason:
            'Check your connection and try again. If it still fails, reload: the site may have been updated.',
          recovery: 'reloading',
        }
      : { title: 'Something in the page failed', reason: error.message, recovery: 'saving' },
  );
}
