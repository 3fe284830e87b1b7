import type { Address } from '../../base/address';
import type { Configuration } from './configuration';

/**
 * The last slot that enough replicas have performed (PMMC 4.2): f + 1 of them, so that one that has the decision survives
 * any f crashes and can teach the others.
 */
export function clearableUpTo(progress: readonly number[], acceptors: number): number {
  const faults = Math.floor((acceptors - 1) / 2);
  const needed = Math.min(faults + 1, progress.length);
  const sorted = [...progress].sort((a, b) => b - a);
  return (sorted[needed - 1] ?? 1) - 1;
}

/**
 * The same, with f taken from each slot's own configuration. The configurations are those that a replica at `slotOut`
 * knows, so the result stays below that slot.
 */
export function clearableIn(
  progress: readonly number[],
  configurations: readonly Configuration[],
  slotOut: number,
): number {
  for (const [i, { since, acceptors }] of configurations.entries()) {
    const bound = Math.min(clearableUpTo(progress, acceptors.length), slotOut - 1);
    const next = configurations[i + 1];
    if (!next || bound < next.since - 1) return Math.max(bound, since - 1);
  }
  return 0;
}

/** What each replica told last, with this report; it never falls. */
export function withReport(
  progress: readonly number[],
  replicas: readonly Address[],
  from: Address,
  slotOut: number,
): readonly number[] {
  const index = replicas.indexOf(from);
  return slotOut > (progress[index] ?? Number.POSITIVE_INFINITY)
    ? progress.with(index, slotOut)
    : progress;
}
