/** How far a long task has got, such as checking a log or saving slides. */
export interface TaskProgress {
  readonly label: string;
  /** From 0 to 1; null if unknown. */
  readonly fraction: number | null;
  cancel(): void;
}
