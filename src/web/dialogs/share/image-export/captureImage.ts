import { copySvgElement } from './copySvgElement.ts';
import { getEmbeddedFontCss, withPortableFallback } from './fonts.ts';
import { type HtmlToSvgContext, htmlToSvg } from './htmlToSvg.ts';
import {
  createSvgDocument,
  type ImageCaptions,
  type ImageTheme,
  layoutImage,
  type SvgFragment,
} from './imageLayout.ts';
import { createStripePatterns, type StripePatterns } from './stripePatterns.ts';
import { type SvgNode, serializeSvg } from './svgNode.ts';
import { createTextMeasurer } from './textMeasurer.ts';

export type ExportablePanel = 'Timeline' | 'Log';

/** A self-contained SVG file. */
export interface SvgImage {
  readonly svg: string;
  readonly width: number;
  readonly height: number;
}

/**
 * Captures the visible part of a panel in the current theme. Null if the panel is not on the page.
 */
export async function capturePanel(
  panel: ExportablePanel,
  captions: ImageCaptions,
): Promise<SvgImage | null> {
  const panelElement = document.querySelector<HTMLElement>(`[data-region="${panel}"]`);
  if (!panelElement) return null;
  const measure = createTextMeasurer();
  const patterns = createStripePatterns();
  const part = (element: Element, area: DOMRect): SvgFragment => {
    const context: HtmlToSvgContext = { patterns, area, ascentOf: measure.ascentOf };
    return createFragment(area, htmlToSvg(element, context));
  };
  // Elements that hide a line by painting the page's background colour over it would otherwise show
  // as patches.
  panelElement.style.setProperty('--ground', 'var(--image-ground)');
  // The image has no notification, so show the text that the page hides to make space for one.
  panelElement.style.setProperty('--under-toast', 'visible');
  const body =
    panel === 'Timeline' ? captureTimeline(panelElement, part) : captureLog(panelElement, part);
  panelElement.style.removeProperty('--ground');
  panelElement.style.removeProperty('--under-toast');
  if (!body) return null;
  const theme = readImageTheme(getComputedStyle(document.documentElement));
  return toSvgImage(
    layoutImage(captions, [body], theme, measure.widthOf),
    captions,
    theme,
    patterns,
  );
}

/**
 * A selector for the controls that are left out of a slide's image. It does not match all buttons,
 * because some are part of the slide, such as a question's options or the cluster's servers.
 */
const SLIDE_CONTROLS = 'dialog, .presentation-controls, .click-action';

/**
 * Captures a slide, on or off screen, as an SVG image. Unlike `capturePanel`, it draws no title or
 * caption around the content.
 */
export async function captureElement(
  element: Element,
  captions: ImageCaptions,
  area: DOMRect = element.getBoundingClientRect(),
): Promise<SvgImage> {
  const patterns = createStripePatterns();
  const { ascentOf } = createTextMeasurer();
  const drawn = htmlToSvg(element, { controls: SLIDE_CONTROLS, patterns, area, ascentOf });
  const theme = readImageTheme(getComputedStyle(document.documentElement));
  return toSvgImage(createFragment(area, drawn), captions, theme, patterns);
}

/** Captures the slide that is on screen as an SVG image, without the presentation's controls. */
export function captureSlide(captions: ImageCaptions): Promise<SvgImage> {
  const slide = document.querySelector('.app > .presentation');
  const controls = slide?.querySelector('.presentation-controls');
  if (!slide || !controls) throw new Error('no slide is shown');
  const { x, y, width } = slide.getBoundingClientRect();
  const height = controls.getBoundingClientRect().top - y;
  return captureElement(slide, captions, new DOMRect(x, y, width, height));
}

async function toSvgImage(
  sheet: SvgFragment,
  captions: ImageCaptions,
  theme: ImageTheme,
  patterns: StripePatterns,
): Promise<SvgImage> {
  const { width, height } = sheet;
  const style = await getEmbeddedFontCss(textIn(sheet.nodes), familiesIn(sheet.nodes) + theme.font);
  const defs = patterns.getDefinitions();
  return {
    svg: serializeSvg(createSvgDocument(sheet, { words: captions, ink: theme, defs, style })),
    width,
    height,
  };
}

const createFragment = (
  { width, height }: { width: number; height: number },
  all: SvgNode[],
): SvgFragment => ({
  width,
  height,
  nodes: all,
});

function captureTimeline(
  panel: Element,
  part: (element: Element, area: DOMRect) => SvgFragment,
): SvgFragment | null {
  const diagram = panel.querySelector('.timeline > svg');
  if (!diagram) return null;
  const area = diagram.getBoundingClientRect();
  const copy = copySvgElement(diagram, area);
  const width = Number(diagram.getAttribute('width'));
  const height = Number(diagram.getAttribute('height'));
  const key = panel.querySelector('.timeline-key');
  return copy && createFragment({ width, height }, [copy, ...(key ? part(key, area).nodes : [])]);
}

/**
 * Converts the log panel to SVG, with all rows of the columns that are in view. Returns null if the
 * panel shows no log.
 */
function captureLog(
  panel: Element,
  part: (element: Element, area: DOMRect) => SvgFragment,
): SvgFragment | null {
  const sheet = panel.querySelector('.log[data-panels], .log-sheet');
  if (!sheet) return null;
  // Beside the timeline, the log's rows hide their server names, so show them for the export.
  sheet.toggleAttribute('data-exporting', true);
  const { x, y, right, height } = sheet.getBoundingClientRect();
  const name = sheet.querySelector('.log-hidden-name')?.getBoundingClientRect();
  const noteLeft = sheet.querySelector('.log-footer')?.getBoundingClientRect().x ?? x;
  const left = Math.min(x, noteLeft, name ? name.x - name.width / 2 : x);
  const fragment = part(sheet, new DOMRect(left, y, right - left, height));
  sheet.removeAttribute('data-exporting');
  return fragment;
}

function readImageTheme(theme: CSSStyleDeclaration): ImageTheme {
  const read = (name: string) => theme.getPropertyValue(name).trim();
  return {
    background: read('--image-ground') || '#ffffff',
    ink: read('--ink') || '#000000',
    mutedColour: read('--ink-2') || '#4a4a4a',
    font: withPortableFallback(read('--font') || 'sans-serif'),
    scale: Number(read('--scale')) || 1,
  };
}

const textIn = (all: readonly (SvgNode | string)[]): string =>
  all.map((one) => (typeof one === 'string' ? one : textIn(one.children))).join('');

const familiesIn = (all: readonly (SvgNode | string)[]): string =>
  all
    .map((one) =>
      typeof one === 'string'
        ? ''
        : `${one.attributes['font-family'] ?? ''}${familiesIn(one.children)}`,
    )
    .join('');
