import { sum } from 'd3-array';

/**
 * Consecutive slots, including both ends. Holes are kept as ranges, because a Start far beyond the
 * end of the log can leave a billion of them.
 */
export type SlotRange = readonly [first: number, last: number];

export const countSlots = (ranges: readonly SlotRange[]): number =>
  sum(ranges, ([first, last]) => last - first + 1);

/** Joins consecutive slots of an ascending list into ranges. */
export function toRanges(slots: readonly number[]): readonly SlotRange[] {
  const lasts = slots.filter((slot, i) => slots[i + 1] !== slot + 1);
  const firsts = slots.filter((slot, i) => slots[i - 1] !== slot - 1);
  return firsts.map((first, i) => [first, lasts[i] as number]);
}

/** Returns the parts of a range that remain without the ascending slots `taken`. */
export function listGaps([first, last]: SlotRange, taken: readonly number[]): readonly SlotRange[] {
  const ends = [...taken.filter((slot) => slot >= first && slot <= last), last + 1];
  return ends
    .map((end, i): SlotRange => [(ends[i - 1] ?? first - 1) + 1, end - 1])
    .filter(([from, to]) => from <= to);
}
