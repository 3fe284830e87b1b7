/** No real character takes more UTF-16 code units than this. */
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

/** Creating a segmenter is slow, so that is done once, and only for a text that needs it. */
let segmenter: Intl.Segmenter | undefined;

/** Firefox before version 125 has no segmenter, so it gets code points. */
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
