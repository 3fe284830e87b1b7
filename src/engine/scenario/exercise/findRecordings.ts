export interface FoundRecordings {
  /**
   * The JSON text of each recording found. Each is padded with whitespace to its original line and
   * column, so that a parse error points to the right place in the whole text.
   */
  readonly recordings: readonly string[];
  /** The text that remains when the recordings are removed. */
  readonly rest: string;
}

const FORMAT = /"format"\s*:\s*"paxoscope/;

/**
 * Finds up to `max` recordings (runs saved as scenario JSON) in a text. The text may contain other
 * things too, such as a name, a greeting or a code fence.
 */
export function findRecordings(text: string, max: number): FoundRecordings {
  if (!FORMAT.test(text)) return { recordings: [], rest: text };
  const recordings: string[] = [];
  const objectStart = /\{\s*"/g;
  let [rest, taken] = ['', 0];
  while (recordings.length < max) {
    const start = objectStart.exec(text)?.index;
    if (start === undefined) break;
    const end = findObjectEnd(text, start);
    objectStart.lastIndex = end;
    if (!FORMAT.test(text.slice(start, end))) continue;
    recordings.push(text.slice(0, start).replace(/[^\n]/g, ' ') + text.slice(start, end));
    rest += text.slice(taken, start);
    taken = end;
  }
  return { recordings, rest: rest + text.slice(taken) };
}

/**
 * Returns the index just after the JSON object that begins at `start`, or the length of the text if
 * the object is never closed.
 */
function findObjectEnd(text: string, start: number): number {
  let [depth, isInString] = [0, false];
  for (let i = start; i < text.length; i++) {
    const char = text[i];
    if (char === '"') isInString = !isInString;
    else if (isInString) i += char === '\\' ? 1 : 0;
    else if (char === '{') depth++;
    else if (char === '}' && --depth === 0) return i + 1;
  }
  return text.length;
}
