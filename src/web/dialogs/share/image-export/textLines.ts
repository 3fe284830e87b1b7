/** One rendered line of a text node. */
export interface TextLine {
  readonly text: string;
  readonly left: number;
  readonly top: number;
  readonly height: number;
}

/** The edges at which text is clipped, and whether it then ends with an ellipsis. */
export interface TextClip {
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
    const [first] = chars;
    const isContinued = shown.length < all.length && index === lines.length - 1;
    const visible = clipText(chars, limit, isContinued);
    if (!first || visible.trim() === '') return [];
    return [{ text: visible, left: first.box.left, top: first.box.top, height: first.box.height }];
  });
}

/** Collapsed whitespace has no box and is skipped. */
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

/** @param isContinued whether the text goes on in lines that are clipped */
function clipText(
  chars: readonly CharBox[],
  { right, hasEllipsis }: TextClip,
  isContinued: boolean,
): string {
  const whole = chars.map(({ text }) => text).join('');
  const fits = chars.every(({ box }) => box.right <= right + TOLERANCE_PX);
  if (fits && !isContinued) return whole;
  const rightLimit = hasEllipsis ? right - (chars[0]?.box.width ?? 0) : right;
  const visible = chars
    .filter(({ box }) => box.right <= rightLimit + TOLERANCE_PX)
    .map(({ text }) => text);
  // Text that is only for screen readers is clipped entirely, and must leave no ellipsis behind.
  const endsInEllipsis = hasEllipsis && visible.length > 0;
  return visible.join('') + (endsInEllipsis ? '…' : '');
}
