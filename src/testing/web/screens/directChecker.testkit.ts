import { runJob } from '#coursework/lab-checker/worker/jobs';
import { readInputRange } from '#coursework/lab-checker/worker/messages';
import type { TraceChecker } from '../../../web/services/trace/workerChecker.ts';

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
