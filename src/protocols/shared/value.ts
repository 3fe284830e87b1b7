/** The value an instance decides. Numbers in scenarios are converted to decimal strings. */
export type Value = string;

/** A command that changes nothing, used to fill holes. */
export const NO_OP: Value = 'no-op';
