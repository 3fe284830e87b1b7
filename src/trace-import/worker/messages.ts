import type { CheckOutcome } from '../checkFiles';
import type { ImportedStep } from '../trace';
import type { JobName, Jobs } from './jobs';

export interface JobRequest {
  readonly name: JobName;
  readonly input: Jobs[JobName]['input'];
}

export type JobReport =
  | { readonly type: 'progress'; readonly fraction: number }
  /** The worker starts to match this pattern or, with null, has finished. */
  | { readonly type: 'pattern'; readonly pattern: string | null }
  /** A run's steps precede the result in batches, because one large message would block the page. */
  | { readonly type: 'steps'; readonly run: number; readonly steps: readonly ImportedStep[] }
  | { readonly type: 'result'; readonly output: Jobs[JobName]['output'] }
  | { readonly type: 'error'; readonly message: string };

type Checked = Extract<CheckOutcome, { type: 'checked' }>;

export const isChecked = (output: Jobs[JobName]['output']): output is Checked =>
  'type' in output && output.type === 'checked';

export function replaceSteps(
  outcome: Checked,
  getSteps: (run: number) => readonly ImportedStep[],
): Checked {
  const runs = outcome.log.runs.map((run, i) => ({
    ...run,
    trace: { ...run.trace, steps: getSteps(i) },
  }));
  return { ...outcome, log: { ...outcome.log, runs } };
}
