import { divideIntoBands } from './divideIntoBands.ts';

/** The first event of the run's latest round. It is 0 if no other round came before that one. */
export function findLatestRoundStart(position: Parameters<typeof divideIntoBands>[0]): number {
  const { bands } = divideIntoBands(position, null, 0);
  const rounds = bands.filter(({ subject }) => subject.kind === 'attempt');
  return rounds.length > 1 ? (rounds.at(-1)?.firstStep ?? 0) : 0;
}
