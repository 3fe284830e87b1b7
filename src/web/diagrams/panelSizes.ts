/*
 * Sizes that are shared by the background panels of the timeline's rounds, the log and the
 * key/value store, so that all of them have the same shape. All lengths are in em.
 */

export const PANEL_GAP = 0.5;
export const PANEL_RADIUS = 0.7;

/**
 * The usual width of the legend under the timeline, in em. The text under the log shares the
 * legend's line, and may use the rest of it.
 */
export const USUAL_KEY_WIDTH = 37;
export const SLIDE_KEY_WIDTH = 8;

/**
 * Returns the padding between the sides of a log panel and its cells, in em. It is 0 if the
 * timeline and the log together are narrower than `minPictureWidth`, because the log then has no
 * panel.
 */
export function getPanelPadding(pictureWidth: number, minPictureWidth: number): number {
  if (pictureWidth >= 80) return 0.9;
  if (pictureWidth >= 76) return 0.7;
  return pictureWidth >= minPictureWidth ? 0.45 : 0;
}

/**
 * Returns the distance from a panel's top edge to its title, in em. All panels use it, so that
 * their titles line up.
 */
export function getTitleTop(firstServerY: number): number {
  if (firstServerY >= 11.5) return 0.9;
  return firstServerY >= 10 ? 0.5 : 0.25;
}
