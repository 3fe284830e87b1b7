import { formatAddress } from '#simulator/address';
import { formatBallot } from './ballot.ts';
import type { ProposalView } from './leaderViewModels.ts';
import { getEntriesAroundSlot, type SlotEntry } from './slotLists.ts';
import { NO_OP } from './value.ts';
import { formatShortEntry } from './valueLabels.ts';
import type { Vote } from './vote.ts';

/** Formats slot maps in the notation of the CS 505 lecture slides: {2 → (B, 1.S2)}. */

/** "(B, 1.S2)". */
export const formatCourseVote = ({ value, ballot }: Vote): string =>
  `(${formatShortEntry(value)}, ${formatBallot(ballot)})`;

/**
 * "(B, 1.S2)" with the ballot that phase 1 reported. An unreported value is marked "gap" or "new".
 */
export function formatCourseProposal({ value, reported }: ProposalView): string {
  if (reported) return formatCourseVote({ value, ballot: reported });
  return `(${formatShortEntry(value)}, ${value === NO_OP ? 'gap' : 'new'})`;
}

/** "[S2, S3]". */
export const formatCourseVoters = ({ votes }: ProposalView): string =>
  `[${votes.map(formatAddress).join(', ')}]`;

/** "{… 3 more, 4 → A, 5 → B, … and 2 more}": the entries around `currentSlot`, on one line. */
export function formatCourseSlotMap<T>(
  all: readonly SlotEntry<T>[],
  currentSlot: number,
  formatEntry: (entry: T) => string,
): string {
  const { entries, earlier, later } = getEntriesAroundSlot(all, currentSlot);
  const parts = [
    ...(earlier > 0 ? [`… ${earlier} more`] : []),
    ...entries.map(([slot, entry]) => `${slot} → ${formatEntry(entry)}`),
    ...(later > 0 ? [`… and ${later} more`] : []),
  ];
  return `{${parts.join(', ')}}`;
}
