import { getHighestSlot } from '../../run/snapshot/logCells';
import { choosePicture } from './choosePicture';
import { findLatestContest } from './contest';
import { explainRun } from './explainRun';
import { findIgnoredProposal, findLaterSlot } from './openRound';
import type { PictureName } from './pictures';
import type { RunSource } from './recentEvents';

/** The slot that a picture is about. *Ballots* stays on a contest while its loser tries another slot. */
export function findCurrentSlot(source: RunSource, picture: PictureName): number {
  const ignored = picture === 'instances' && findIgnoredProposal(source);
  if (ignored) return ignored.proposal.slot;
  if (picture === 'ballots') {
    const contested = choosePicture(source).contestedSlot ?? findLatestContest(source)?.slot;
    if (contested !== undefined) return contested;
  }
  const { slot } = explainRun(source);
  return findLaterSlot(source, slot) ?? slot ?? getHighestSlot(source.snapshot);
}
