/**
 * Sent from the page to the worker. `id` identifies the search, so late reports from an earlier one
 * can be recognized.
 */
export type WorkerCommand<Q> =
  | { readonly type: 'start'; readonly id: number; readonly request: Q }
  | { readonly type: 'stop'; readonly id: number };

/** The worker's first message, sent once its script has been downloaded and run. */
export const WORKER_READY = 'ready';

/** Sent from the worker to the page. `result` and `failed` end a search. */
export type WorkerReport<P, R> =
  | { readonly type: 'progress'; readonly id: number; readonly progress: P }
  | { readonly type: 'result'; readonly id: number; readonly result: R }
  | { readonly type: 'failed'; readonly id: number; readonly reason: string };
