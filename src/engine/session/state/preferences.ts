import { VOCABULARIES, type VocabularyName } from '#protocols/shared/vocabulary';

/** Saved between visits. */
export interface Preferences {
  readonly theme: 'system' | 'light' | 'dark' | 'projector';
  /** The vocabulary for promised, accepted, chosen, decided and applied. */
  readonly words: VocabularyName;
  /** Single-letter shortcuts. WCAG 2.1.4 requires a way to turn them off. */
  readonly letterKeys: boolean;
  /** Shows the log row of chosen values, which no server can see. */
  readonly observer: boolean;
  /** Shows marks for replicas polling Status. */
  readonly polls: boolean;
  /** How heartbeats and their replies are drawn. They are numerous and rarely matter. */
  readonly heartbeats: 'full' | 'faded' | 'hidden';
  /** Lessons stop for all questions, not only the starred ones. */
  readonly quizMe: boolean;
}

export const DEFAULT_PREFERENCES: Preferences = {
  theme: 'system',
  words: 'papers',
  letterKeys: true,
  observer: true,
  polls: true,
  heartbeats: 'faded',
  quizMe: false,
};

/** Unavailable or full storage is never an error. */
export interface PreferenceStorage {
  load(): Partial<Preferences>;
  /**
   * Saved preferences that are not understood, because they are damaged or from a later version.
   */
  getInvalidNames?(): readonly string[];
  save(preferences: Preferences): void;
}

/** Earlier releases saved these. They are ignored without a warning. */
export const RETIRED_PREFERENCES: readonly string[] = ['legends'];

/** For preferences that are not booleans. */
const ALLOWED_VALUES: Readonly<Record<string, readonly unknown[]>> = {
  theme: ['system', 'light', 'dark', 'projector'],
  words: Object.keys(VOCABULARIES),
  heartbeats: ['full', 'faded', 'hidden'],
};

export function isValidPreferenceEntry([name, value]: readonly [string, unknown]): boolean {
  return (
    Object.hasOwn(DEFAULT_PREFERENCES, name) &&
    (ALLOWED_VALUES[name]?.includes(value) ?? typeof value === 'boolean')
  );
}
