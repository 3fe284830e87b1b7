/** The distance between marks at the same time on one lane. */
export const MARK_SPACING = 17;

/** Marks shrink when lanes are close together. */
export const getMarkScale = (gap: number, textScale: number): number =>
  textScale * (gap > 0 ? Math.max(0.7, Math.min(1, gap / (32 * textScale))) : 1);
