import { createStore } from 'zustand/vanilla';

export interface HandoutOptions {
  /** Each press of Next has a 16:9 page of its own. */
  readonly isWide: boolean;
  readonly isCompact: boolean;
  readonly hasQuestions: boolean;
  readonly hasNotes: boolean;
}

/** The user's latest choices, which the browser's own Print command follows too. */
export const handoutOptions = createStore<HandoutOptions>(() => ({
  isWide: false,
  isCompact: true,
  hasQuestions: true,
  hasNotes: false,
}));
