const RTL_LETTER = /[\p{Script=Hebrew}\p{Script=Arabic}\p{Script=Syriac}\p{Script=Thaana}]/u;
/** Names of servers and clients, and ballots. They are written the same way in every language. */
const NAME = /\b(?:\d+\.)?[SC]\d+\b/g;

/**
 * Decides by the majority of words. `dir="auto"` uses the first letter, which is often that of a
 * server's name.
 */
export function isRightToLeft(text: string): boolean {
  if (!RTL_LETTER.test(text)) return false;
  const words = text.replace(NAME, '').match(/[\p{L}\p{M}]+/gu) ?? [];
  return 2 * words.filter((word) => RTL_LETTER.test(word)).length >= words.length;
}

/** Wraps names in Unicode isolates, so that right-to-left text does not show 1.S2 as S2.1. */
export const isolateNames = (text: string): string => text.replace(NAME, '\u2066$&\u2069');
