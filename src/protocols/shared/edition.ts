/**
 * A version of the correct protocols. Stored runs are replayed, so a change in behaviour needs a new edition. Each edition
 * includes the corrections of the earlier ones.
 */
export type Edition = 1 | 2 | 3;

/** The edition that new runs use. */
export const LATEST_EDITION = 3 satisfies Edition;
