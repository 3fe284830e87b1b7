import type { CheckOutcome } from '../checkFiles.ts';
import type { ImportedStep } from '../trace.ts';
import type { ByteRange, JobName, Jobs, LogBlob } from './jobs.ts';

export interface JobRequest {
  readonly name: JobName;
  readonly input: Jobs[JobName]['input'];
}

/** The page's answer to the worker's request for a range of bytes. */
export type RangeReply = { readonly bytes: ArrayBuffer } | { readonly problem: string };

export type JobReport =
  /** The worker requests these bytes of an input file, and waits for them. */
  | { readonly type: 'range'; readonly range: ByteRange }
  | { readonly type: 'progress'; readonly fraction: number }
  /**
   * The worker has started to match this pattern, or has finished matching if `pattern` is null.
   */
  | { readonly type: 'pattern'; readonly pattern: string | null }
  /**
   * A batch of a run's steps. The steps are sent in batches before the result, because one large
   * message would block the page.
   */
  | { readonly type: 'steps'; readonly run: number; readonly steps: readonly ImportedStep[] }
  | { readonly type: 'result'; readonly output: Jobs[JobName]['output'] }
  | { readonly type: 'error'; readonly message: string };

/**
 * Reads the bytes that the worker has requested from an input file.
 * @param input the input of the `read` job
 */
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
