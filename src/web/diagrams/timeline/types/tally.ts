import type { Label, Tally } from './marks.ts';

/** The distance between the centres of two dots in a vote count, in em. */
export const DOT_SPACING = 0.8;

export const describeShortfall = (missing: number): Label => [
  { text: `needs ${missing} more`, tone: 'strong' },
];

export const describeBriefShortfall = (missing: number): Label => [
  { text: `needs ${missing}`, tone: 'strong' },
];

/**
 * Returns a vote count as it was at `shownStep`, without the replies that an animated transition
 * has not reached yet. Returns the same object if there are no such replies.
 */
export function getTallyAt(tally: Tally, shownStep: number): Tally {
  const steps = tally.steps.filter((step) => step <= shownStep);
  const dots = tally.dots.filter(({ step }) => step <= shownStep);
  if (dots.length === tally.dots.length) return tally;
  const awaitsCount = steps.length < Math.min(tally.steps.length, tally.majority);
  return { ...tally, steps, dots, isInProgress: tally.isInProgress || awaitsCount };
}

/** Returns how many more promises or votes are needed for a majority. */
export const countMissing = ({ majority, steps }: Tally): number => majority - steps.length;
