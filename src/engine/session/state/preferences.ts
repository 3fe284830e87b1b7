import { type PreferredVocabulary, VOCABULARIES } from '#protocols/shared/vocabulary';

/** The user's preferences, which are saved between visits. */
export interface Preferences {
  readonly theme: 'system' | 'light' | 'dark' | 'projector';
  /**
   * Which set of terms the UI uses for promised, accepted, chosen, decided and applied: the papers'
   * or that of DSLabs.
   */
  readonly words: PreferredVocabulary;
  /**
   * Whether single-letter keyboard shortcuts are enabled. WCAG 2.1.4 requires a way to turn them
   * off.
   */
  readonly letterKeys: boolean;
  /** Whether the log diagram has a row of chosen values, which no single server can see. */
  readonly observer: boolean;
  /** Whether the diagrams show a marker when a replica polls Status. */
  readonly polls: boolean;
  /** How heartbeats and their replies are drawn. They are numerous and rarely matter. */
  readonly heartbeats: 'full' | 'faded' | 'hidden';
  /** Whether lessons ask all their questions, and not only the starred ones. */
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

/**
 * Loads and saves the user's preferences. Storage that is unavailable or full is never treated as
 * an error.
 */
export interface PreferenceStorage {
  load(): Partial<Preferences>;
  /**
   * Returns the names of saved preferences that cannot be understood, because they are damaged or
   * from a later version.
   */
  getInvalidNames?(): readonly string[];
  save(preferences: Preferences): void;
}

/**
 * The names of preferences that only earlier releases saved. They are ignored without a warning.
 */
export const RETIRED_PREFERENCES: readonly string[] = ['legends'];

/** The valid values of each preference that is not a boolean. */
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
