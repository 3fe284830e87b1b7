const MIB = 1024 * 1024;

/**
 * The limits on a trace's size, for all of its files together. Input beyond a limit is refused,
 * never truncated.
 */
export const MAX_TRACE_BYTES = 2048 * MIB;
export const MAX_TRACE_LINES = 1_000_000;
/**
 * The maximum number of characters that may remain of a trace after its long values have been
 * shortened.
 */
export const MAX_KEPT_LENGTH = 256 * MIB;
export const MAX_LINE_LENGTH = 32 * MIB;

export const TRY_FEWER_TESTS = 'log fewer tests at a time';
export const TOO_MANY_BYTES = `expected at most 2 GiB: ${TRY_FEWER_TESTS}`;
