import type { Box } from '#lib/geometry';
import { boxToSvg, parsePx } from './boxToSvg.ts';
import { copySvgElement, getFontAttributes } from './copySvgElement.ts';
import { getPaintAttributes, parsePaint } from './paint.ts';
import type { StripePatterns } from './stripePatterns.ts';
import { createSvgNode, type SvgNode } from './svgNode.ts';
import { getRenderedTextLines, type TextClip } from './textLines.ts';

export interface HtmlToSvgContext {
  readonly patterns: StripePatterns;
  /** The visible area. Elements outside it are skipped. */
  readonly area: DOMRect;
  /**
   * A CSS selector for the elements that are left out of the image. By default, these are the
   * buttons.
   */
  readonly controls?: string;
  /**
   * Returns the distance from the top of a line of text to its baseline, as a fraction of the
   * line's height.
   */
  ascentOf(style: CSSStyleDeclaration): number;
}

/**
 * The default selector for the controls that are left out of an exported image. It matches every
 * button except the name of a state machine, which is part of the diagram.
 */
const DEFAULT_CONTROLS = 'button:not(.state-row-name)';

/**
 * Converts an HTML element's boxes, text and icons to SVG, using computed positions and colours.
 * Supports only the CSS that the diagrams use.
 */
export function htmlToSvg(
  element: Element,
  context: HtmlToSvgContext,
  limit: TextClip = NO_CLIP,
): SvgNode[] {
  const style = getComputedStyle(element);
  const box = element.getBoundingClientRect();
  const isHidden = style.display === 'none' || style.visibility === 'hidden';
  if (isHidden || element.matches(context.controls ?? DEFAULT_CONTROLS)) return [];
  if (style.display === 'contents')
    return [...element.childNodes].flatMap((node) => convertNode(node, element, context, limit));
  const isForScreenReaders = style.clipPath === 'inset(50%)';
  if (isForScreenReaders || !isInView(box, context.area)) return [];
  const own = boxToSvg(style, toBox(box, context), context.patterns);
  const within = getClipInside(style, box, limit);
  // The stylesheet draws this attribute, and only a text node can be measured.
  const drawnText = element.getAttribute('data-drawn-text');
  if (drawnText) element.append(drawnText);
  const inside = getChildrenInPaintOrder(element).flatMap((node) =>
    convertNode(node, element, context, within),
  );
  if (drawnText) element.replaceChildren();
  const all = [...own, ...inside, ...convertPseudoElement(element, box, context)];
  const opacity = Number(style.opacity || 1);
  return opacity === 1 || all.length === 0 ? all : [createSvgNode('g', { opacity }, all)];
}

const NO_CLIP: TextClip = {
  left: Number.NEGATIVE_INFINITY,
  right: Number.POSITIVE_INFINITY,
  bottom: Number.POSITIVE_INFINITY,
  hasEllipsis: false,
};

function convertNode(
  node: Node,
  parent: Element,
  context: HtmlToSvgContext,
  limit: TextClip,
): SvgNode[] {
  if (node instanceof Text) return convertText(node, parent, context, limit);
  if (node instanceof SVGSVGElement) return convertIcon(node, context);
  return node instanceof Element ? htmlToSvg(node, context, limit) : [];
}

function convertText(
  node: Text,
  parent: Element,
  context: HtmlToSvgContext,
  limit: TextClip,
): SvgNode[] {
  const style = getComputedStyle(parent);
  const attributes = {
    ...getPaintAttributes('fill', parsePaint(style.color)),
    ...getFontAttributes(style),
  };
  return getRenderedTextLines(node, limit).map(({ text, left, top, height }) => {
    const y = top - context.area.top + height * context.ascentOf(style);
    return createSvgNode('text', { x: left - context.area.left, y, ...attributes }, [
      style.direction === 'rtl' ? embedRightToLeft(text) : text,
    ]);
  });
}

/**
 * Wraps a right-to-left line in Unicode embedding characters, so that its words keep their order.
 * Few programs support SVG's own `direction` attribute.
 */
const embedRightToLeft = (text: string): string => `\u202b${text}\u202c`;

function convertIcon(icon: SVGSVGElement, context: HtmlToSvgContext): SvgNode[] {
  const box = icon.getBoundingClientRect();
  const copy = isInView(box, context.area) ? copySvgElement(icon, box) : null;
  return copy ? [{ ...copy, attributes: { ...copy.attributes, ...toBox(box, context) } }] : [];
}

/**
 * Returns an element's child nodes sorted by z-index, so that sticky elements are painted above
 * scrolled content.
 */
function getChildrenInPaintOrder(element: Element): Node[] {
  const height = (node: Node) => {
    if (!(node instanceof Element)) return 0;
    const { position, zIndex } = getComputedStyle(node);
    return position === 'static' || position === '' ? 0 : Number.parseInt(zIndex, 10) || 0;
  };
  return [...element.childNodes]
    .map((node) => ({ node, height: height(node) }))
    .sort((a, b) => a.height - b.height)
    .map(({ node }) => node);
}

function getClipInside(style: CSSStyleDeclaration, box: DOMRect, limit: TextClip): TextClip {
  if (style.overflowX === 'visible' || style.overflowX === '') return limit;
  // Only a right-to-left line overflows at the left.
  const left = style.direction === 'rtl' ? Math.max(limit.left, box.left) : limit.left;
  const right = Math.min(limit.right, box.right - parsePx(style.borderRightWidth));
  const bottom = style.overflowY === 'visible' ? limit.bottom : Math.min(limit.bottom, box.bottom);
  const isClamped = Number(style.webkitLineClamp) > 0;
  return { left, right, bottom, hasEllipsis: isClamped || style.textOverflow === 'ellipsis' };
}

/**
 * Converts an element's `::after` to SVG if it is empty and absolutely positioned, which is how the
 * diagrams draw some lines.
 */
function convertPseudoElement(
  element: Element,
  box: DOMRect,
  context: HtmlToSvgContext,
): SvgNode[] {
  const style = getComputedStyle(element, '::after');
  const isShape = style.content === '""' && style.position === 'absolute';
  if (!isShape || style.display === 'none') return [];
  const place = {
    x: box.left - context.area.left + parsePx(style.left),
    y: box.top - context.area.top + parsePx(style.top),
    width: parsePx(style.width),
    height: parsePx(style.height),
  };
  return boxToSvg(style, place, context.patterns);
}

const toBox = ({ left, top, width, height }: DOMRect, { area }: HtmlToSvgContext): Box => ({
  x: left - area.left,
  y: top - area.top,
  width,
  height,
});

/**
 * Whether a box overlaps the exported area. A 1×1 box never counts, because that is visually hidden
 * text for screen readers.
 */
function isInView(box: DOMRect, area: DOMRect): boolean {
  if (box.width === 1 && box.height === 1) return false;
  return (
    box.right > area.left && box.left < area.right && box.bottom > area.top && box.top < area.bottom
  );
}
