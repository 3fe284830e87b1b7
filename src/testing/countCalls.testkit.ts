import { Session } from 'node:inspector/promises';

/**
 * Does some work, and returns how often it called the functions of `src`. Unlike a time, that
 * number is the same on every machine.
 * @param name counts only the functions of this name
 */
export async function countCalls(work: () => void, name?: string): Promise<number> {
  const inspector = new Session();
  inspector.connect();
  try {
    await inspector.post('Profiler.enable');
    await inspector.post('Profiler.startPreciseCoverage', { callCount: true });
    work();
    const { result } = await inspector.post('Profiler.takePreciseCoverage');
    const count = result
      .filter(({ url }) => /[\\/]src[\\/]/.test(url) && !url.includes('node_modules'))
      .flatMap(({ functions }) => functions)
      .filter(({ functionName }) => name === undefined || functionName === name)
      .reduce((sum, { ranges }) => sum + (ranges[0]?.count ?? 0), 0);
    if (count === 0) throw new Error(`No call of ${name ?? 'any function'} was counted.`);
    return count;
  } finally {
    inspector.disconnect();
  }
}
