/** Measures text with a canvas, or estimates if none is available. */
export interface TextMeasurer {
  widthOf(text: string, font: string): number;
  ascentOf(style: CSSStyleDeclaration): number;
}

const FALLBACK_METRICS = { charWidth: 7, ascent: 0.8 };

export function createTextMeasurer(): TextMeasurer {
  const context = document.createElement('canvas').getContext('2d');
  const measured = (text: string, font: string) => {
    if (!context) return null;
    context.font = font;
    return context.measureText(text);
  };
  const ascents = new Map<string, number>();
  return {
    widthOf: (text, font) =>
      measured(text, font)?.width ?? text.length * FALLBACK_METRICS.charWidth,
    ascentOf({ fontWeight, fontSize, fontFamily }) {
      const font = `${fontWeight} ${fontSize} ${fontFamily}`;
      const known = ascents.get(font);
      if (known !== undefined) return known;
      const { fontBoundingBoxAscent: up = 0, fontBoundingBoxDescent: down = 0 } =
        measured('x', font) ?? {};
      const ascent = up + down > 0 ? up / (up + down) : FALLBACK_METRICS.ascent;
      ascents.set(font, ascent);
      return ascent;
    },
  };
}

/** Wraps text into at most `max` lines no wider than `width`. Overflow ends with an ellipsis. */
export function wrapText(
  text: string,
  width: number,
  max: number,
  widthOf: (text: string) => number,
): string[] {
  const words = text.split(/\s+/).filter((word) => word !== '');
  const lines: string[] = [];
  let line = '';
  for (const word of words) {
    const longer = line === '' ? word : `${line} ${word}`;
    if (widthOf(longer) <= width) line = longer;
    else {
      if (line !== '') lines.push(line);
      line = word;
    }
    if (lines.length > max) break;
  }
  lines.push(line);
  const isCut = lines.length > max;
  return lines
    .slice(0, max)
    .map((one, i, all) => truncateToWidth(one, isCut && i === all.length - 1, width, widthOf))
    .filter((one) => one !== '');
}

/** Adds an ellipsis to a line that is too wide or is the last of a truncated text. */
function truncateToWidth(
  line: string,
  isCut: boolean,
  width: number,
  widthOf: (text: string) => number,
): string {
  if (!isCut && widthOf(line) <= width) return line;
  const chars = [...line].slice(0, MAX_LINE_LENGTH);
  while (chars.length > 1 && widthOf(`${chars.join('')}…`) > width) chars.pop();
  return `${chars.join('').trimEnd()}…`;
}

const MAX_LINE_LENGTH = 400;
