import { type ByteRange, runJob } from './jobs.ts';
import {
  isChecked,
  type JobReport,
  type JobRequest,
  type RangeReply,
  replaceSteps,
} from './messages.ts';

interface WorkerScope {
  onmessage: ((event: { readonly data: JobRequest | RangeReply }) => void) | null;
  postMessage(report: JobReport): void;
}

const scope = globalThis as unknown as WorkerScope;

const STEPS_PER_MESSAGE = 2_000;

/**
 * The callback for the page's answer to the pending request for bytes. A job waits for only one
 * range at a time.
 */
let onRangeReply: ((reply: RangeReply) => void) | null = null;

async function readRange(range: ByteRange): Promise<ArrayBuffer> {
  const reply = await new Promise<RangeReply>((resolve) => {
    onRangeReply = resolve;
    scope.postMessage({ type: 'range', range });
  });
  if ('problem' in reply) throw new Error(reply.problem);
  return reply.bytes;
}

async function handle({ name, input }: JobRequest): Promise<void> {
  const output = await runJob(name, input, {
    onProgress: (fraction) => scope.postMessage({ type: 'progress', fraction }),
    readRange,
    guard(pattern, match) {
      scope.postMessage({ type: 'pattern', pattern });
      match();
      scope.postMessage({ type: 'pattern', pattern: null });
    },
  });
  if (!isChecked(output)) return scope.postMessage({ type: 'result', output });
  for (const [run, { trace }] of output.log.runs.entries())
    for (let at = 0; at < trace.steps.length; at += STEPS_PER_MESSAGE)
      scope.postMessage({
        type: 'steps',
        run,
        steps: trace.steps.slice(at, at + STEPS_PER_MESSAGE),
      });
  scope.postMessage({ type: 'result', output: replaceSteps(output, () => []) });
}

scope.onmessage = ({ data }) => {
  if (!('name' in data)) return onRangeReply?.(data);
  handle(data).catch(({ message }: Error) => scope.postMessage({ type: 'error', message }));
};
