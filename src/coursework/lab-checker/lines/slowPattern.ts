/** The time that one pattern may spend on one batch of lines. */
export const PATTERN_TIMEOUT_MS = 3_000;

export class SlowPatternError extends Error {
  /**
   * Creates the error for a pattern that exceeded its time limit.
   * @param pattern the regular expression's source
   */
  constructor(pattern: string) {
    super(
      `This pattern is too slow and was stopped: ${pattern} ` +
        String.raw`(avoid nested repetition such as "(\S+ ?)+"; a log prefix needs no pattern)`,
    );
  }
}
