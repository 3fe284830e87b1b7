import { createSvgNode, type SvgAttributes, type SvgNode } from './svgNode.ts';
import { type TextMeasurer, wrapText } from './textMeasurer.ts';

/** The text around an exported image. */
export interface ImageCaptions {
  /** The scenario's title. */
  readonly title: string;
  /** The line below the title, which gives the protocol, the virtual time and the event number. */
  readonly subtitle: string;
  /** The caption below the image, which describes the latest event. */
  readonly narration: string;
}

/** SVG nodes and their size. */
export interface SvgFragment {
  readonly width: number;
  readonly height: number;
  readonly nodes: readonly SvgNode[];
}

/** The theme values that an exported image needs. */
export interface ImageTheme {
  readonly background: string;
  readonly ink: string;
  readonly mutedColour: string;
  readonly font: string;
  /** Text size relative to the normal theme. */
  readonly scale: number;
}

const MARGIN = 20;
const GAP = 12;
const MIN_WIDTH = 520;
const LINE_HEIGHT = 1.4;

/**
 * Lays out an exported image. It stacks the fragments vertically on a background, with the title
 * above and the caption below.
 */
export function layoutImage(
  captions: ImageCaptions,
  fragments: readonly SvgFragment[],
  theme: ImageTheme,
  widthOf: TextMeasurer['widthOf'],
): SvgFragment {
  const contentWidth = Math.max(MIN_WIDTH * theme.scale, ...fragments.map(({ width }) => width));
  let y = MARGIN;
  const texts = (text: string, size: number, weight: number, fill: string, max: number) => {
    const points = size * theme.scale;
    const font = `${weight} ${points}px ${theme.font}`;
    return wrapText(text, contentWidth, max, (part) => widthOf(part, font)).map((line) => {
      y += points * LINE_HEIGHT;
      const attributes: SvgAttributes = { 'font-size': points, 'font-weight': weight, fill };
      return createSvgNode(
        'text',
        { x: MARGIN, y: y - points * (LINE_HEIGHT - 1), ...attributes },
        [line],
      );
    });
  };
  const head = [
    ...texts(captions.title, 20, 650, theme.ink, 2),
    ...texts(captions.subtitle, 12, 400, theme.mutedColour, 1),
  ];
  const body = fragments.map((fragment) => {
    y += GAP;
    const place = { x: MARGIN, y, width: fragment.width, height: fragment.height };
    y += fragment.height;
    return createSvgNode('svg', place, fragment.nodes);
  });
  y += GAP / 2;
  const foot = texts(captions.narration, 14, 400, theme.ink, 3);
  const size = { width: Math.ceil(contentWidth + 2 * MARGIN), height: Math.ceil(y + MARGIN) };
  const paper = createSvgNode('rect', { ...size, fill: theme.background });
  return { ...size, nodes: [paper, ...head, ...body, ...foot] };
}

/**
 * Wraps a laid-out image in the root element of a self-contained SVG file, with its title, styles
 * and pattern definitions.
 */
export function createSvgDocument(
  { width, height, nodes: inside }: SvgFragment,
  {
    words: captions,
    ink: theme,
    defs,
    style,
  }: { words: ImageCaptions; ink: ImageTheme; defs: readonly SvgNode[]; style: string },
): SvgNode {
  return createSvgNode(
    'svg',
    {
      xmlns: 'http://www.w3.org/2000/svg',
      width,
      height,
      viewBox: `0 0 ${width} ${height}`,
      role: 'img',
      'font-family': theme.font,
    },
    [
      createSvgNode('title', {}, [captions.title]),
      createSvgNode('desc', {}, [`${captions.subtitle}. ${captions.narration}`]),
      createSvgNode('style', {}, [TEXT_CSS + style]),
      defs.length > 0 ? createSvgNode('defs', {}, defs) : null,
      ...inside,
    ],
  );
}

/**
 * The CSS that makes text in an exported image match the page: tabular digits where the page has
 * them, and no ligatures in the monospace font of ballots.
 */
const TEXT_CSS =
  'text[data-tabular]{font-variant-numeric:tabular-nums}text[font-family*="Mono"]{font-variant-ligatures:none}';
