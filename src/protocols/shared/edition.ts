/**
 * A version of the protocols' bug-free behaviour. Stored runs must replay exactly as they were
 * recorded, so a change in behaviour needs a new edition. Each edition includes the corrections of
 * the earlier ones.
 */
export type Edition = 1 | 2 | 3;

/** The edition that new runs use. */
export const LATEST_EDITION = 3 satisfies Edition;
