import { createStore } from 'zustand/vanilla';

export interface HandoutOptions {
  /**
   * Whether to print each slide on a 16:9 page of its own, with one page for each press of *Next*.
   */
  readonly isWide: boolean;
  readonly isCompact: boolean;
  readonly hasQuestions: boolean;
  readonly hasNotes: boolean;
}

/**
 * The handout options that the user chose last. They also apply when printing with the browser's
 * own Print command.
 */
export const handoutOptions = createStore<HandoutOptions>(() => ({
  isWide: false,
  isCompact: true,
  hasQuestions: true,
  hasNotes: false,
}));
