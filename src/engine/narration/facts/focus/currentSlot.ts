import { getHighestSlot } from '../../../snapshot/logCells';
import { findLatestContest } from '../ballots/contest';
import { explainRun } from '../explainRun';
import { findLaterSlot } from '../openRound';
import type { RunSource } from '../recentEvents';
import { findConcurrency } from './concurrency';
import type { PictureName } from './pictures';

/**
 * The slot that the given timeline view currently shows. *Ballots* stays on a slot with competing
 * ballots until ballots compete in a later one.
 */
export function findCurrentSlot(source: RunSource, picture: PictureName): number {
  if (picture === 'ballots') {
    const contested = findLatestContest(source)?.slot ?? findConcurrency(source).contestedSlot;
    if (contested !== null) return contested;
  }
  const { slot } = explainRun(source);
  return findLaterSlot(source, slot) ?? slot ?? getHighestSlot(source.snapshot);
}
