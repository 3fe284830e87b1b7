import type { TraceChecker } from '../../page/trace/workerChecker';
import { runJob } from '../../trace-import/worker/jobs';
import { readInputRange } from '../../trace-import/worker/messages';

/** Runs the worker's jobs in this thread. */
export const directChecker: TraceChecker = {
  async run(name, input, { signal, onProgress = () => {} }) {
    const output = await runJob(name, input, {
      onProgress,
      readRange: (range) => readInputRange(input, range),
      guard: (_pattern, match) => match(),
    });
    signal.throwIfAborted();
    return structuredClone(output);
  },
};
