/**
 * The maximum size of the fonts that are embedded in an exported image. If they are larger, none is
 * embedded and the image uses system fonts.
 */
const MAX_EMBEDDED_FONT_BYTES = 400_000;

/**
 * Replaces `system-ui` in a CSS font list with Arial and its equivalents. Slide and drawing
 * programs ignore embedded fonts and use this fallback, and labels would overlap in a wider font.
 * Arial is narrower than the page's own font.
 */
export const withPortableFallback = (families: string): string =>
  families.replace('system-ui', 'Arial, Helvetica, "Liberation Sans"');

/** One `@font-face` of the page, which covers a subset of characters. */
interface FontFaceInfo {
  readonly family: string;
  readonly weight: string;
  readonly url: string;
  has(codePoint: number): boolean;
}

/**
 * Returns `@font-face` rules, with the font data inlined, for those of the page's fonts that `text`
 * needs. Returns an empty string if the fonts are too large or cannot be read.
 */
export async function getEmbeddedFontCss(text: string, families: string): Promise<string> {
  const codePoints = [...new Set(text)].map((codePoint) => codePoint.codePointAt(0) as number);
  const named = facesOf(document.styleSheets).filter(({ family }) => families.includes(family));
  // Every font subset contains the space character. As in CSS, the last face of a family that has a
  // character supplies it.
  const faces = named.filter((face) =>
    codePoints.some(
      (codePoint) =>
        face === named.findLast(({ family, has }) => family === face.family && has(codePoint)),
    ),
  );
  try {
    const rules = await Promise.all(faces.map(ruleOf));
    const style = rules.join('');
    return style.length <= MAX_EMBEDDED_FONT_BYTES ? style : '';
  } catch {
    return '';
  }
}

function facesOf(sheets: Iterable<CSSStyleSheet> | StyleSheetList): FontFaceInfo[] {
  return [...sheets].flatMap((sheet) =>
    [...sheet.cssRules]
      .filter((rule) => rule instanceof CSSFontFaceRule)
      .flatMap((rule) => faceOf(rule.style, sheet.href ?? document.baseURI)),
  );
}

function faceOf(style: CSSFontFaceRule['style'], base: string): FontFaceInfo[] {
  const read = (name: string) => style.getPropertyValue(name);
  const address = /url\("?([^")]+)"?\)/.exec(read('src'))?.[1];
  if (address === undefined) return [];
  const ranges = parseUnicodeRanges(read('unicode-range'));
  return [
    {
      family: read('font-family').replaceAll(/^["']|["']$/g, ''),
      weight: read('font-weight') || '400',
      url: new URL(address, base).href,
      has: (codePoint) =>
        ranges.length === 0 || ranges.some(([from, to]) => from <= codePoint && codePoint <= to),
    },
  ];
}

/** Parses a CSS unicode-range such as "U+0-FF, U+131, U+4??". */
export function parseUnicodeRanges(text: string): (readonly [from: number, to: number])[] {
  return [...text.matchAll(/U\+([0-9a-f]+)(\?*)(?:-([0-9a-f]+))?/gi)].map(
    ([, from = '', open = '', to]) => [
      Number.parseInt(from + open.replaceAll('?', '0'), 16),
      Number.parseInt(to ?? from + open.replaceAll('?', 'f'), 16),
    ],
  );
}

async function ruleOf({ family, weight, url }: FontFaceInfo): Promise<string> {
  const data = url.startsWith('data:') ? url : await fetchAsDataUrl(url);
  return `@font-face{font-family:"${family}";font-weight:${weight};src:url(${data}) format("woff2")}`;
}

async function fetchAsDataUrl(url: string): Promise<string> {
  const response = await fetch(url);
  if (!response.ok) throw new Error(`${url}: ${response.status}`);
  const blob = await response.blob();
  return new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve(String(reader.result));
    reader.onerror = () => reject(reader.error ?? new Error('the font cannot be read'));
    reader.readAsDataURL(
      blob.type === 'font/woff2' ? blob : blob.slice(0, blob.size, 'font/woff2'),
    );
  });
}
