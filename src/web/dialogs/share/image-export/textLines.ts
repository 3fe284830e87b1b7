/** One rendered line of a text node. */
export interface TextLine {
  readonly text: string;
  readonly left: number;
  readonly top: number;
  readonly height: number;
}

/** The edges at which text is clipped, and whether it then ends with an ellipsis. */
export interface TextClip {
  readonly left: number;
  readonly right: number;
  readonly bottom: number;
  readonly hasEllipsis: boolean;
}

interface CharBox {
  readonly text: string;
  readonly box: DOMRect;
}

/** Splits a text node into its rendered lines, without the clipped part. */
export function getRenderedTextLines(node: Text, limit: TextClip): TextLine[] {
  const all = getCharBoxes(node);
  const shown = all.filter(({ box }) => box.top + box.height / 2 < limit.bottom);
  return groupIntoLines(shown).flatMap((line, index, lines) => {
    // SVG drops leading whitespace, so position the line at its first visible character.
    const chars = line.slice(line.findIndex(({ text }) => text.trim() !== ''));
    const isContinued = shown.length < all.length && index === lines.length - 1;
    return clipLine(chars, limit, isContinued) ?? [];
  });
}

/**
 * Returns each character of a text node with its box on screen. Collapsed whitespace has no box and
 * is skipped.
 */
function getCharBoxes(node: Text): CharBox[] {
  const range = document.createRange();
  let at = 0;
  return [...node.data].flatMap((text) => {
    range.setStart(node, at);
    at += text.length;
    range.setEnd(node, at);
    const [box] = range.getClientRects();
    return box && box.width > 0 ? [{ text, box }] : [];
  });
}

function groupIntoLines(chars: readonly CharBox[]): CharBox[][] {
  const lines: CharBox[][] = [];
  let bottom = Number.NEGATIVE_INFINITY;
  for (const char of chars) {
    if (char.box.top >= bottom) lines.push([]);
    lines.at(-1)?.push(char);
    bottom = char.box.top + char.box.height / 2;
  }
  return lines;
}

const TOLERANCE_PX = 0.5;

/**
 * Returns the visible part of one line of text, with an ellipsis where CSS shows one. Returns null
 * if nothing is visible, as with text that is only for screen readers.
 * @param isContinued whether the text continues in further lines that are clipped
 */
function clipLine(
  chars: readonly CharBox[],
  { left, right, hasEllipsis }: TextClip,
  isContinued: boolean,
): TextLine | null {
  const getInside = (margin: number): readonly CharBox[] =>
    chars.filter(
      ({ box }) => box.left >= left - TOLERANCE_PX && box.right <= right - margin + TOLERANCE_PX,
    );
  const isCut = isContinued || getInside(0).length < chars.length;
  const endsInEllipsis = isCut && hasEllipsis;
  const visible = getInside(endsInEllipsis ? (chars[0]?.box.width ?? 0) : 0);
  const text = visible.map((char) => char.text).join('');
  const [first] = visible;
  if (!first || text.trim() === '') return null;
  return {
    text: endsInEllipsis ? `${text}…` : text,
    // In a right-to-left script, the first letter is not the leftmost one.
    left: Math.min(...visible.map(({ box }) => box.left)),
    top: first.box.top,
    height: first.box.height,
  };
}
