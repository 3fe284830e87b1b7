import { Session } from 'node:inspector/promises';

/**
 * Runs `work` and returns how many calls it made to functions in `src`. Unlike a timing, that
 * number is the same on every machine.
 * @param name if given, only functions with this name are counted
 */
export async function countCalls(
  work: () => void,
  name?: string,
  { mayBeZero = false } = {},
): Promise<number> {
  const inspector = new Session();
  inspector.connect();
  try {
    await inspector.post('Profiler.enable');
    await inspector.post('Profiler.startPreciseCoverage', { callCount: true });
    // Taking the counts resets them, so that no call from before `work` is included.
    await inspector.post('Profiler.takePreciseCoverage');
    work();
    const { result } = await inspector.post('Profiler.takePreciseCoverage');
    const count = result
      .filter(({ url }) => /[\\/]src[\\/]/.test(url) && !url.includes('node_modules'))
      .flatMap(({ functions }) => functions)
      .filter(({ functionName }) => name === undefined || functionName === name)
      .reduce((sum, { ranges }) => sum + (ranges[0]?.count ?? 0), 0);
    if (count === 0 && !mayBeZero)
      throw new Error(`No call of ${name ?? 'any function'} was counted.`);
    return count;
  } finally {
    inspector.disconnect();
  }
}
