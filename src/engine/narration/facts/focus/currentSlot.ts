import { getHighestSlot } from '../../../snapshot/logCells.ts';
import { findLatestContest } from '../ballots/contest.ts';
import { explainRun } from '../explainRun.ts';
import { findLaterSlot } from '../openRound.ts';
import type { RunSource } from '../recentEvents.ts';
import { findConcurrency } from './concurrency.ts';
import type { PictureName } from './pictures.ts';

/**
 * Returns the slot that the given timeline view currently shows. The *Ballots* view stays on a slot
 * with competing ballots until ballots compete in a later slot.
 */
export function findCurrentSlot(source: RunSource, picture: PictureName): number {
  if (picture === 'ballots') {
    const contested = findLatestContest(source)?.slot ?? findConcurrency(source).contestedSlot;
    if (contested !== null) return contested;
  }
  const { slot } = explainRun(source);
  return findLaterSlot(source, slot) ?? slot ?? getHighestSlot(source.snapshot);
}
