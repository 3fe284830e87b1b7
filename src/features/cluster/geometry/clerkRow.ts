/**
 * A position in the clerk row. It holds one clerk, or a collapsed group if there is no room for
 * all.
 */
export interface ClerkSpot {
  readonly x: number;
  /** Clerk numbers: 1 is C1. */
  readonly first: number;
  readonly last: number;
}

const SINGLE_WIDTH = 36;
const GROUP_WIDTH = 56;

/**
 * Lays out the row from left to right; `width` is in pixels at text scale 1. If not all clerks fit,
 * as many as possible are shown individually starting at `from`, and the rest are grouped before
 * and after them.
 */
export function layoutClerkRow(count: number, from: number, width: number): readonly ClerkSpot[] {
  const singleCount = Math.max(1, Math.floor((width - 2 * GROUP_WIDTH) / SINGLE_WIDTH));
  if (count * SINGLE_WIDTH <= width) return distribute(oneByOne(1, count), width);
  const first = Math.max(1, Math.min(from, count - singleCount + 1));
  const last = Math.min(count, first + singleCount - 1);
  const before = first > 1 ? [{ first: 1, last: first - 1 }] : [];
  const after = last < count ? [{ first: last + 1, last: count }] : [];
  return distribute([...before, ...oneByOne(first, last), ...after], width);
}

/**
 * The first clerk to show individually once `group` is expanded. Clerks next to the visible ones
 * are revealed first.
 */
export function getFirstClerkAfterExpand(spots: readonly ClerkSpot[], group: ClerkSpot): number {
  const singleCount = spots.filter(({ first, last }) => first === last).length;
  return group.first === 1 ? Math.max(1, group.last + 1 - singleCount) : group.first;
}

type ClerkRange = Omit<ClerkSpot, 'x'>;

const oneByOne = (first: number, last: number): readonly ClerkRange[] =>
  Array.from({ length: last - first + 1 }, (_, i) => ({ first: first + i, last: first + i }));

function distribute(members: readonly ClerkRange[], width: number): readonly ClerkSpot[] {
  const widths = members.map(({ first, last }) => (first === last ? SINGLE_WIDTH : GROUP_WIDTH));
  const free = (width - widths.reduce((sum, one) => sum + one, 0)) / members.length;
  let end = 0;
  return members.map((spot, i) => {
    const own = (widths[i] ?? 0) + free;
    end += own;
    return { ...spot, x: end - own / 2 };
  });
}
