import { runJob } from './jobs';
import { isChecked, type JobReport, type JobRequest, replaceSteps } from './messages';

interface WorkerScope {
  onmessage: ((event: { readonly data: JobRequest }) => void) | null;
  postMessage(report: JobReport): void;
}

const scope = globalThis as unknown as WorkerScope;

const STEPS_PER_MESSAGE = 2_000;

async function handle({ name, input }: JobRequest): Promise<void> {
  const output = await runJob(name, input, {
    onProgress: (fraction) => scope.postMessage({ type: 'progress', fraction }),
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
  handle(data).catch(({ message }: Error) => scope.postMessage({ type: 'error', message }));
};
