import { formatAddress } from '#simulator/address';
import { formatBallot } from './ballot.ts';
import type { ProposalView } from './leaderViewModels.ts';
import { getEntriesAroundSlot, type SlotEntry } from './slotLists.ts';
import { NO_OP } from './value.ts';
import { formatShortEntry } from './valueLabels.ts';
import type { Vote } from './vote.ts';

/** Formats slot maps in the notation of the CS 505 lecture slides: {2 → (B, 1.S2)}. */

/** Formats a vote as in the lecture slides, such as "(B, 1.S2)". */
export const formatCourseVote = ({ value, ballot }: Vote): string =>
  `(${formatShortEntry(value)}, ${formatBallot(ballot)})`;

/**
 * Formats a leader's proposal with the ballot that phase 1 reported for it, such as "(B, 1.S2)". A
 * value that was not reported is marked "gap" or "new" instead.
 */
export function formatCourseProposal({ value, reported }: ProposalView): string {
  if (reported) return formatCourseVote({ value, ballot: reported });
  return `(${formatShortEntry(value)}, ${value === NO_OP ? 'gap' : 'new'})`;
}

/** Formats the servers that voted for a proposal, such as "[S2, S3]". */
export const formatCourseVoters = ({ votes }: ProposalView): string =>
  `[${votes.map(formatAddress).join(', ')}]`;

/**
 * Formats the entries around `currentSlot` on one line, such as "{… 3 more, 4 → A, 5 → B, … and 2
 * more}".
 */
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
