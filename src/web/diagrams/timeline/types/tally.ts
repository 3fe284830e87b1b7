import type { Label, Tally } from './marks.ts';

/** From the middle of one dot to that of the next, in em. */
export const DOT_SPACING = 0.8;

export const describeShortfall = (missing: number): Label => [
  { text: `needs ${missing} more`, tone: 'strong' },
];

export const describeBriefShortfall = (missing: number): Label => [
  { text: `needs ${missing}`, tone: 'strong' },
];

/** The tally before the replies that a transition still holds back. The same object if there are none. */
export function getTallyAt(tally: Tally, shownStep: number): Tally {
  const steps = tally.steps.filter((step) => step <= shownStep);
  const dots = tally.dots.filter(({ step }) => step <= shownStep);
  if (dots.length === tally.dots.length) return tally;
  const awaitsCount = steps.length < Math.min(tally.steps.length, tally.majority);
  return { ...tally, steps, dots, isInProgress: tally.isInProgress || awaitsCount };
}

/** How many more dots the majority needs. */
export const countMissing = ({ majority, steps }: Tally): number => majority - steps.length;
