import { createStore } from 'zustand/vanilla';
import type { TaskProgress } from '../../../services/taskProgress.ts';

export interface SlideSaving {
  /** The progress of the .pptx export, or null if none is running. */
  readonly progress: TaskProgress | null;
  /** A message about how the latest export ended, which the *Share* dialog shows. */
  readonly result: string;
  /**
   * The run's number of slides, if there were too many to save and the user must choose a range.
   * Otherwise it is null.
   */
  readonly slideCount: number | null;
}

export const NOT_SAVING: SlideSaving = { progress: null, result: '', slideCount: null };

/**
 * The state of the .pptx export. It is a global store, because the export continues after its
 * dialog is closed.
 */
export const slideSaving = createStore<SlideSaving>(() => NOT_SAVING);
