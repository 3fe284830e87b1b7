import type { WorkerCommand, WorkerReport } from './messages.ts';

export interface WorkerSearch<P, R> {
  /** Runs for about `ms` milliseconds. Returns true when finished. */
  run(slice: { readonly ms: number }): boolean;
  stop(): void;
  readonly progress: P;
  /** The result so far; final once the search has finished. */
  readonly result: R;
}

/** The worker's message channel, clock and scheduler. */
export interface WorkerPort<Q, P, R> {
  /** Registers the listener for commands from the page. It is called only once. */
  listen(listener: (command: WorkerCommand<Q>) => void): void;
  post(report: WorkerReport<P, R>): void;
  /** A clock in milliseconds, with any origin. */
  now(): number;
  /** Runs the callback after pending commands have been delivered. */
  later(callback: () => void): void;
}

/**
 * How long a search runs between checks for commands. This is also the maximum delay before a
 * `stop` command takes effect.
 */
const SLICE_MS = 40;
/** The minimum time between progress reports. This value gives at least four reports per second. */
const PROGRESS_MS = 200;

/**
 * Runs one search at a time. Starting a new one discards the previous one without a report.
 * @param prepare creates the search for a request; errors it throws are reported
 */
export function serveSearches<Q, P, R>(
  port: WorkerPort<Q, P, R>,
  prepare: (request: Q) => WorkerSearch<P, R>,
): void {
  let current: {
    readonly id: number;
    readonly search: WorkerSearch<P, R>;
    reportedAt: number;
  } | null = null;

  port.listen((command) => {
    if (command.type === 'start') start(command.id, command.request);
    else if (current?.id === command.id) current.search.stop();
  });

  function start(id: number, request: Q): void {
    current = null;
    guarded(id, () => {
      current = { id, search: prepare(request), reportedAt: port.now() };
      port.later(() => runSlice(id));
    });
  }

  function runSlice(id: number): void {
    guarded(id, () => {
      if (current?.id !== id) return;
      const { search } = current;
      if (search.run({ ms: SLICE_MS })) {
        current = null;
        port.post({ type: 'result', id, result: search.result });
        return;
      }
      reportProgress(id, search);
      port.later(() => runSlice(id));
    });
  }

  function reportProgress(id: number, search: WorkerSearch<P, R>): void {
    if (current === null || port.now() - current.reportedAt < PROGRESS_MS) return;
    current.reportedAt = port.now();
    port.post({ type: 'progress', id, progress: search.progress });
  }

  /**
   * Runs `work`. If it throws, this reports the error and ends the search, leaving the worker ready
   * for the next one.
   */
  function guarded(id: number, work: () => void): void {
    try {
      work();
    } catch (error) {
      current = null;
      port.post({
        type: 'failed',
        id,
        reason: error instanceof Error ? error.message : String(error),
      });
    }
  }
}
