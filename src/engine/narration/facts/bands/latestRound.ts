import { divideIntoBands } from './divideIntoBands.ts';

/**
 * Returns the first event of the run's latest round or election. Returns 0 unless the run has at
 * least two rounds or elections.
 */
export function findLatestRoundStart(position: Parameters<typeof divideIntoBands>[0]): number {
  const { bands } = divideIntoBands(position, null, 0);
  const rounds = bands.filter(({ subject }) => subject.kind === 'attempt');
  return rounds.length > 1 ? (rounds.at(-1)?.firstStep ?? 0) : 0;
}
