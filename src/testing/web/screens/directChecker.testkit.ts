import { runJob } from '#coursework/lab-checker/worker/jobs';
import { readInputRange } from '#coursework/lab-checker/worker/messages';
import type { TraceChecker } from '../../../web/services/trace/workerChecker.ts';

/** A `TraceChecker` that runs its jobs in this thread instead of in a worker. */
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
