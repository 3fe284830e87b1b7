import { PATTERN_TIMEOUT_MS, SlowPatternError } from '#coursework/lab-checker/lines/slowPattern';
import type { ImportedStep } from '#coursework/lab-checker/trace';
import type { JobName, Jobs } from '#coursework/lab-checker/worker/jobs';
import {
  isChecked,
  type JobReport,
  type RangeReply,
  readInputRange,
  replaceSteps,
} from '#coursework/lab-checker/worker/messages';

export interface JobOptions {
  readonly signal: AbortSignal;
  onProgress?(fraction: number): void;
}

/** Reads and checks logs without blocking the page. */
export interface TraceChecker {
  /**
   * Runs one job of the log checker. The promise rejects with the signal's reason if the job is
   * cancelled, and with a `SlowPatternError` if one of the user's patterns takes too long.
   */
  run<K extends JobName>(
    name: K,
    input: Jobs[K]['input'],
    options: JobOptions,
  ): Promise<Jobs[K]['output']>;
}

/**
 * Creates a log checker that runs its jobs in a web worker. A busy worker cannot be interrupted, so
 * cancelling a job terminates it. A worker that finishes its job is reused.
 */
export function createWorkerChecker(createWorker: () => Worker): TraceChecker {
  let idle: Worker | null = null;

  return {
    run: (name, input, { signal, onProgress }) =>
      new Promise((resolve, reject) => {
        signal.throwIfAborted();
        const worker = idle ?? createWorker();
        idle = null;
        const stepsByRun: ImportedStep[][] = [];
        let watchdog: ReturnType<typeof setTimeout> | undefined;
        const onAbort = () => fail(signal.reason);

        function detach(): void {
          clearTimeout(watchdog);
          signal.removeEventListener('abort', onAbort);
          worker.onmessage = null;
          worker.onerror = null;
        }

        function fail(error: unknown): void {
          detach();
          worker.terminate();
          reject(error);
        }

        worker.onmessage = ({ data: report }: MessageEvent<JobReport>) => {
          clearTimeout(watchdog);
          switch (report.type) {
            case 'range':
              return void readInputRange(input, report.range).then(
                (bytes) => worker.postMessage({ bytes } satisfies RangeReply, [bytes]),
                ({ message }: Error) =>
                  worker.postMessage({ problem: message } satisfies RangeReply),
              );
            case 'progress':
              return onProgress?.(report.fraction);
            case 'pattern': {
              const { pattern } = report;
              if (pattern !== null)
                watchdog = setTimeout(
                  () => fail(new SlowPatternError(pattern)),
                  PATTERN_TIMEOUT_MS,
                );
              return;
            }
            case 'steps':
              stepsByRun[report.run] ??= [];
              stepsByRun[report.run]?.push(...report.steps);
              return;
            case 'error':
              return fail(new Error(report.message));
            case 'result': {
              detach();
              idle?.terminate();
              idle = worker;
              const { output } = report;
              const whole = isChecked(output)
                ? replaceSteps(output, (run) => stepsByRun[run] ?? [])
                : output;
              return resolve(whole as Jobs[typeof name]['output']);
            }
          }
        };
        worker.onerror = ({ message }) =>
          fail(new Error(message || 'the checker could not be loaded'));
        signal.addEventListener('abort', onAbort);
        worker.postMessage({ name, input });
      }),
  };
}
