import { createStore } from 'zustand/vanilla';
import type { TaskProgress } from '../../../services/taskProgress.ts';

export interface SlideSaving {
  /** Null unless slides are being saved. */
  readonly progress: TaskProgress | null;
  /** How the latest attempt ended, for Share to say. */
  readonly result: string;
  /** Set if the run turned out to need a range. */
  readonly slideCount: number | null;
}

export const NOT_SAVING: SlideSaving = { progress: null, result: '', slideCount: null };

/** Saving outlasts the dialog that began it. */
export const slideSaving = createStore<SlideSaving>(() => NOT_SAVING);
