/* The sizes of the row of cards, in em. The view passes them on to its styles. */

/** The number of slots for which a card reserves lines. */
export const SLOT_LINES = 4;

export const HEIGHTS = { banner: 1.45, head: 1.55, promise: 1.5, row: 1.4, foot: 1.35, buttons: 2 };

export const CARD_HEIGHT =
  HEIGHTS.banner +
  HEIGHTS.head +
  HEIGHTS.promise +
  SLOT_LINES * HEIGHTS.row +
  HEIGHTS.foot +
  HEIGHTS.buttons;

/** The height of an inbox's title, and the distance from one waiting message to the next. */
export const INBOX_TITLE = 1.55;
export const MESSAGE_PITCH = 1.72;

/** The space between the parts of a line, and at each of its ends. */
export const PART_GAP = 0.28;
export const LINE_PADDING = 0.45;

/** The size of the key's text, as a fraction of the cards'. */
export const KEY_SCALE = 0.85;
