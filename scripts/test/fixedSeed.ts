import * as fc from 'fast-check';

/**
 * Property tests use a fixed seed, so that failures are reproducible. `FAST_CHECK_SEED=7` sets
 * another seed, and `FAST_CHECK_SEED=random` picks a new one for each run.
 */
const wanted = process.env.FAST_CHECK_SEED ?? '20260101';
if (wanted !== 'random') fc.configureGlobal({ ...fc.readConfigureGlobal(), seed: Number(wanted) });
