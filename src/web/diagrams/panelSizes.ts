/* The timeline's bands, the log and the store are panels of one shape. All lengths are in em. */

export const PANEL_GAP = 0.5;
export const PANEL_RADIUS = 0.7;

/** The timeline's key usually ends here, so the log's note may take the rest of their line. */
export const USUAL_KEY_WIDTH = 37;
export const SLIDE_KEY_WIDTH = 8;

/** From a panel's sides to its cells. The narrowest pictures need their whole width, and the log has no panel there. */
export function getPanelPadding(pictureWidth: number, minPictureWidth: number): number {
  if (pictureWidth >= 80) return 0.9;
  if (pictureWidth >= 76) return 0.7;
  return pictureWidth >= minPictureWidth ? 0.45 : 0;
}

/** From a panel's top to its title, which is at the same height in each panel. */
export function getTitleTop(firstServerY: number): number {
  if (firstServerY >= 11.5) return 0.9;
  return firstServerY >= 10 ? 0.5 : 0.25;
}
