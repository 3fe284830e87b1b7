import type { Address } from '#simulator/address';
import type { PmmcConfiguration } from './configuration.ts';

/**
 * Returns how many replicas must have performed a slot before it can be garbage-collected. This is
 * f + 1, where f is the number of acceptor crashes tolerated, unless there are fewer replicas.
 */
export function countNeededReplicas(replicas: number, acceptors: number): number {
  const faults = Math.floor((acceptors - 1) / 2);
  return Math.min(faults + 1, replicas);
}

/**
 * Returns the slot up to which garbage collection is safe: the last slot performed by f + 1
 * replicas (PMMC 4.2). One of them survives any f crashes and can pass the decision on.
 */
export function getGcBound(progress: readonly number[], acceptors: number): number {
  const needed = countNeededReplicas(progress.length, acceptors);
  const sorted = [...progress].sort((a, b) => b - a);
  return (sorted[needed - 1] ?? 1) - 1;
}

/**
 * Returns the slot up to which garbage collection is safe. It is like `getGcBound`, but each slot's
 * own configuration determines how many replicas must have performed the slot. `configurations` are
 * those known to a replica whose next slot to perform is `slotOut`, so the result stays below that
 * slot.
 */
export function getGcBoundAcrossConfigurations(
  progress: readonly number[],
  configurations: readonly PmmcConfiguration[],
  slotOut: number,
): number {
  for (const [i, { since, acceptors }] of configurations.entries()) {
    const bound = Math.min(getGcBound(progress, acceptors.length), slotOut - 1);
    const next = configurations[i + 1];
    if (!next || bound < next.since - 1) return Math.max(bound, since - 1);
  }
  return 0;
}

/** Records a replica's reported slot_out. Progress never decreases. */
export function updateReplicaProgress(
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
