const NOTICE_MS = 500;
const MS_PER_WORD = 250;
/** Bounds the memory of a run that goes on for hours. */
const MAX_REMEMBERED = 500;

/** Half a second, and a second for every four words. */
export function getReadingMs(caption: string): number {
  const words = caption.split(' ').filter((word) => /\w/.test(word));
  return NOTICE_MS + MS_PER_WORD * words.length;
}

/** A caption without its servers, numbers and values, which a reader takes in at a glance. */
const getWording = (caption: string): string =>
  caption
    .replace(/\S*[\d=]\S*|no-op|get \w\b/g, '#')
    .replace(/[^\w#]+/g, ' ')
    .trim();

/** Returns a function that gives a caption's reading time, or 0 if it has been given that wording before. */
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
