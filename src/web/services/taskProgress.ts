/** The progress of a long task, such as checking a log or saving slides. */
export interface TaskProgress {
  readonly label: string;
  /** The completed fraction of the task, from 0 to 1, or null if it is unknown. */
  readonly fraction: number | null;
  cancel(): void;
}
