/* The timeline's bands, the log and the store are panels of one shape. All lengths are in em. */

export const PANEL_GAP = 0.5;
export const PANEL_RADIUS = 0.7;

/** The usual width of the legend under the timeline. The log's note may take the rest of its line. */
export const USUAL_KEY_WIDTH = 37;
export const SLIDE_KEY_WIDTH = 8;

/** The padding between a panel's sides and its cells. It is 0 in the narrowest pictures, where the log has no panel. */
export function getPanelPadding(pictureWidth: number, minPictureWidth: number): number {
  if (pictureWidth >= 80) return 0.9;
  if (pictureWidth >= 76) return 0.7;
  return pictureWidth >= minPictureWidth ? 0.45 : 0;
}

/** The distance from a panel's top to its title, which is the same in every panel. */
export function getTitleTop(firstServerY: number): number {
  if (firstServerY >= 11.5) return 0.9;
  return firstServerY >= 10 ? 0.5 : 0.25;
}
