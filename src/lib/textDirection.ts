const RTL_LETTER = /[\p{Script=Hebrew}\p{Script=Arabic}\p{Script=Syriac}\p{Script=Thaana}]/u;
/**
 * Matches the names of servers, clients and ballots, such as S1, C2 and 1.S2. They are written the
 * same way in every language.
 */
const NAME = /\b(?:\d+\.)?[SC]\d+\b/g;

/**
 * Whether at least half of a text's words are in a right-to-left script. `dir="auto"` is not good
 * enough, because it uses the first letter, which often belongs to a server's name.
 */
export function isRightToLeft(text: string): boolean {
  if (!RTL_LETTER.test(text)) return false;
  const words = text.replace(NAME, '').match(/[\p{L}\p{M}]+/gu) ?? [];
  return 2 * words.filter((word) => RTL_LETTER.test(word)).length >= words.length;
}

/**
 * Wraps the names of servers, clients and ballots in Unicode isolates, so that right-to-left text
 * does not show 1.S2 as S2.1.
 */
export const isolateNames = (text: string): string => text.replace(NAME, '\u2066$&\u2069');
