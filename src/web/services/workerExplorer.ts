import {
  WORKER_READY,
  type WorkerCommand,
  type WorkerReport,
} from '#engine/safety/explorer/worker/messages';
import type {
  ExploreRequest,
  Explorer,
  SearchListener,
  SearchProgress,
  SearchResult,
} from '#engine/scenario/explore/types';

/** The part of the Worker API that is used here. */
export interface WorkerLike {
  onmessage: ((event: { readonly data: unknown }) => void) | null;
  onmessageerror: (() => void) | null;
  onerror: ((event: { readonly message?: string }) => void) | null;
  postMessage(order: WorkerCommand<ExploreRequest>): void;
  terminate(): void;
}

export type StartTimer = (ms: number, callback: () => void) => { cancel(): void };

/**
 * How long the model checker's worker may stay silent before it is considered dead, in
 * milliseconds. A running worker reports several times a second.
 */
const SILENCE_MS = 3_000;
/**
 * How long the model checker's worker has to respond to a request to stop, in milliseconds. It
 * normally responds within a tenth of this time.
 */
const STOP_MS = 1_000;

/**
 * Creates an `Explorer` that runs the model checker in a web worker. The worker is created on first
 * use and replaced after a failure, so a crash loses only the current search.
 */
export function createWorkerExplorer(
  makeWorker: () => WorkerLike,
  startTimer: StartTimer,
): Explorer {
  let worker: WorkerLike | null = null;
  /**
   * Whether the worker has finished loading. Loading can take any amount of time, so the watchdog
   * does not run until then.
   */
  let isReady = false;
  let searches = 0;
  let listener: SearchListener | null = null;
  let watchdog: { cancel(): void } | null = null;

  function resetWatchdog(ms: number): void {
    watchdog?.cancel();
    watchdog = startTimer(ms, () => fail('The search stopped responding and was ended.'));
  }

  function fail(reason: string): void {
    worker?.terminate();
    worker = null;
    end()?.failed(reason);
  }

  /**
   * Ends the current search: it cancels the watchdog timer, and clears and returns the search's
   * listener.
   */
  function end(): SearchListener | null {
    const waiting = listener;
    watchdog?.cancel();
    watchdog = null;
    listener = null;
    return waiting;
  }

  function handleMessage(data: unknown): void {
    if (data === WORKER_READY) {
      isReady = true;
      if (listener) resetWatchdog(SILENCE_MS);
      return;
    }
    if (!isReport(data)) {
      fail('The search sent an invalid message.');
      return;
    }
    if (data.id !== searches || !listener) return;
    switch (data.type) {
      case 'progress':
        resetWatchdog(SILENCE_MS);
        listener.progress(data.progress);
        break;
      case 'result':
        end()?.found(data.result);
        break;
      case 'failed':
        end()?.failed(`The search failed: ${data.reason}`);
    }
  }

  function getWorker(): WorkerLike {
    if (worker) return worker;
    const made = makeWorker();
    made.onmessage = ({ data }) => handleMessage(data);
    made.onmessageerror = () => fail('A message from the search could not be read.');
    made.onerror = ({ message }) => fail(`The search failed${message ? `: ${message}` : ''}.`);
    worker = made;
    isReady = false;
    return made;
  }

  return {
    explore(request, newListener) {
      listener = newListener;
      searches++;
      try {
        getWorker().postMessage({ type: 'start', id: searches, request });
        if (isReady) resetWatchdog(SILENCE_MS);
      } catch (error) {
        fail(`The search could not start: ${(error as Error).message}`);
      }
    },
    stop() {
      if (!listener || !worker) return;
      if (!isReady) return fail('The search was stopped while it was still loading.');
      worker.postMessage({ type: 'stop', id: searches });
      resetWatchdog(STOP_MS);
    },
  };
}

const TYPES: readonly unknown[] = ['progress', 'result', 'failed'];

function isReport(data: unknown): data is WorkerReport<SearchProgress, SearchResult> {
  if (typeof data !== 'object' || data === null) return false;
  const { type, id, ...body } = data as Record<string, unknown>;
  if (!TYPES.includes(type) || typeof id !== 'number') return false;
  if (type === 'failed') return typeof body.reason === 'string';
  const payload = (type === 'progress' ? body.progress : body.result) as
    | Partial<SearchResult>
    | undefined;
  return typeof payload?.states === 'number' && typeof payload.seconds === 'number';
}
