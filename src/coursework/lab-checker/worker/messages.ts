import type { CheckOutcome } from '../checkFiles.ts';
import type { ImportedStep } from '../trace.ts';
import type { ByteRange, JobName, Jobs, LogBlob } from './jobs.ts';

export interface JobRequest {
  readonly name: JobName;
  readonly input: Jobs[JobName]['input'];
}

/** The page's answer to a `range` report. */
export type RangeReply = { readonly bytes: ArrayBuffer } | { readonly problem: string };

export type JobReport =
  /** The worker waits for these bytes. */
  | { readonly type: 'range'; readonly range: ByteRange }
  | { readonly type: 'progress'; readonly fraction: number }
  /** The worker starts to match this pattern or, with null, has finished. */
  | { readonly type: 'pattern'; readonly pattern: string | null }
  /** A run's steps precede the result in batches, because one large message would block the page. */
  | { readonly type: 'steps'; readonly run: number; readonly steps: readonly ImportedStep[] }
  | { readonly type: 'result'; readonly output: Jobs[JobName]['output'] }
  | { readonly type: 'error'; readonly message: string };

/** @param input that of the `read` job */
export const readInputRange = (
  input: JobRequest['input'],
  { file, start, end }: ByteRange,
): Promise<ArrayBuffer> =>
  ((input as readonly LogBlob[])[file] as LogBlob).blob.slice(start, end).arrayBuffer();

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
