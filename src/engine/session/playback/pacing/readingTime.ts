const NOTICE_MS = 500;
const MS_PER_WORD = 250;
/**
 * The maximum number of caption wordings that are remembered as already read. It bounds the memory
 * use of a run that goes on for hours.
 */
const MAX_REMEMBERED = 500;

/**
 * Returns the time needed to read a caption: half a second, plus one second for every four words.
 */
export function getReadingMs(caption: string): number {
  const words = caption.split(' ').filter((word) => /\w/.test(word));
  return NOTICE_MS + MS_PER_WORD * words.length;
}

/**
 * Returns a caption with its server names, numbers and values replaced by placeholders. A reader
 * who has seen this wording before can take in the caption at a glance.
 */
const getWording = (caption: string): string =>
  caption
    .replace(/\S*[\d=]\S*|no-op|get \w\b/g, '#')
    .replace(/[^\w#]+/g, ' ')
    .trim();

/**
 * Returns a function that gives a caption's reading time. That function returns 0 for a caption
 * whose wording it has seen before, ignoring names, numbers and values.
 */
export function createReader(): (caption: string) => number {
  const known = new Set<string>();
  return (caption) => {
    const wording = getWording(caption);
    if (known.has(wording)) return 0;
    if (known.size > MAX_REMEMBERED) known.clear();
    known.add(wording);
    return getReadingMs(caption);
  };
}
