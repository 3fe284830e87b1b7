/**
 * The maximum length of one visible character (grapheme), in UTF-16 code units. No real character
 * is longer.
 */
const MAX_CHARACTER_LENGTH = 32;

/**
 * Keeps at most `length` UTF-16 code units and adds an ellipsis, unless the text is no longer than
 * that. It cuts between whole characters, and always keeps the first one.
 */
export function shortenText(text: string, length: number): string {
  if (text.length <= length) return text;
  const characters = splitCharacters(text.slice(0, length + MAX_CHARACTER_LENGTH));
  const kept = takeCharacters(characters, length).join('');
  return kept === text ? text : `${kept}…`;
}

/**
 * The shared grapheme segmenter. Creating one is slow, so it is created only once, and only when a
 * text needs it.
 */
let segmenter: Intl.Segmenter | undefined;

/**
 * Splits a text into visible characters (graphemes). Firefox before version 125 has no
 * `Intl.Segmenter`, so there it splits into code points.
 */
function splitCharacters(text: string): readonly string[] {
  const isAscii = /^[ -~]*$/.test(text);
  if (isAscii || !Intl.Segmenter) return [...text];
  segmenter ??= new Intl.Segmenter();
  return Array.from(segmenter.segment(text), ({ segment }) => segment);
}

/** Like `shortenText`, but keeps the end of the text. */
export function shortenTextAtStart(text: string, length: number): string {
  if (text.length <= length) return text;
  const characters = splitCharacters(text.slice(-length - MAX_CHARACTER_LENGTH));
  const kept = takeCharacters(characters.toReversed(), length).toReversed().join('');
  return kept === text ? text : `…${kept}`;
}

function takeCharacters(characters: readonly string[], length: number): readonly string[] {
  let used = 0;
  return characters.filter((character, index) => {
    used += character.length;
    return index === 0 || used <= length;
  });
}
