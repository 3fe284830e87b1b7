// The single-file build inlines these imports.

import CheckerWorker from '../../coursework/lab-checker/worker/worker.ts?worker';
import ExplorerWorker from '../../engine/scenario/explore/worker.ts?worker';
import { DownloadError } from '../services/loadCode.ts';
import type { WorkerLike } from '../services/workerExplorer.ts';

export const createExplorerWorker = () => reportFailedDownload(new ExplorerWorker()) as WorkerLike;

export const createCheckerWorker = () => reportFailedDownload(new CheckerWorker());

/**
 * Reports a `DownloadError` if a worker's script cannot be fetched. Such a failure fires a plain
 * `Event`, whereas a script that throws fires an `ErrorEvent`.
 */
function reportFailedDownload(worker: Worker): Worker {
  worker.addEventListener('error', (event: Event) => {
    if (!(event instanceof ErrorEvent))
      dispatchEvent(new ErrorEvent('error', { error: new DownloadError() }));
  });
  return worker;
}
