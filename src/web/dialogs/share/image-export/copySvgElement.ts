import { withPortableFallback } from './fonts.ts';
import { getPaintAttributes, parsePaint } from './paint.ts';
import { createSvgNode, type SvgAttributes, type SvgNode } from './svgNode.ts';

/**
 * The attributes that are copied into an exported image, for each supported SVG tag. All others
 * (names, roles, handlers, URLs) are dropped.
 */
const GEOMETRY_ATTRIBUTES: Readonly<Record<string, readonly string[]>> = {
  svg: ['x', 'y', 'width', 'height', 'viewBox'],
  g: [],
  path: ['d'],
  rect: ['x', 'y', 'width', 'height', 'rx', 'ry'],
  circle: ['cx', 'cy', 'r'],
  line: ['x1', 'y1', 'x2', 'y2'],
  polyline: ['points'],
  polygon: ['points'],
  text: ['x', 'y', 'dx', 'dy'],
};

/**
 * The default values of SVG stroke properties. A property that has its default value is omitted
 * from the exported file.
 */
const STROKE_DEFAULTS = {
  'stroke-dasharray': 'none',
  'stroke-linecap': 'butt',
  'stroke-linejoin': 'miter',
} as const;

/** How far a thick stroke may extend beyond its element's bounding box, in pixels. */
const STROKE_OVERHANG = 4;

/**
 * Copies an SVG element with its computed styles, omitting hit areas and anything out of view. Null
 * if nothing is visible.
 */
export function copySvgElement(element: Element, area: DOMRect): SvgNode | null {
  const { localName: tag } = element;
  const geometry = GEOMETRY_ATTRIBUTES[tag];
  if (!geometry) return null;
  const style = getComputedStyle(element);
  if (style.display === 'none' || style.opacity === '0') return null;
  const placed = { ...geometryOf(element, geometry), ...getTransformAndOpacity(element, style) };
  if (tag === 'svg' || tag === 'g')
    return copyGroup(element, area, {
      ...placed,
      ...getMessageIdAttribute(element),
      ...overflowOf(tag, style),
    });
  if (style.visibility === 'hidden' || !intersectsArea(element.getBoundingClientRect(), area))
    return null;
  const styleAttributes = getStyleAttributes(style, tag !== 'line');
  if (!styleAttributes) return null;
  if (tag !== 'text') return createSvgNode(tag, { ...placed, ...styleAttributes });
  const text = element.textContent;
  return text && !isCut(element.getBoundingClientRect(), area)
    ? createSvgNode(tag, { ...placed, ...styleAttributes, ...getFontAttributes(style) }, [text])
    : null;
}

function copyGroup(element: Element, area: DOMRect, attributes: SvgAttributes): SvgNode | null {
  const inside = [...element.children]
    .map((child) => copySvgElement(child, area))
    .filter((child) => child !== null);
  if (inside.length === 0) return null;
  const [only] = inside;
  // Unwrap a group that has no attributes.
  const isPlain = element.localName === 'g' && Object.keys(attributes).length === 0;
  return isPlain && only && inside.length === 1
    ? only
    : createSvgNode(element.localName, attributes, inside);
}

function geometryOf(element: Element, names: readonly string[]): SvgAttributes {
  const given = names.map((name) => [name, element.getAttribute(name)] as const);
  return Object.fromEntries(given.filter(([, value]) => value !== null)) as SvgAttributes;
}

function getTransformAndOpacity(element: Element, style: CSSStyleDeclaration): SvgAttributes {
  const transform = element.getAttribute('transform') ?? style.transform;
  const opacity = Number(style.opacity || 1);
  return {
    ...(transform && transform !== 'none' && { transform }),
    ...(opacity !== 1 && { opacity }),
  };
}

/**
 * Returns the `overflow` attribute for a nested `<svg>` whose overflow is visible, so that the
 * exported copy is not clipped.
 */
const overflowOf = (tag: string, { overflow }: CSSStyleDeclaration): SvgAttributes =>
  tag === 'svg' && overflow === 'visible' ? { overflow } : {};

/**
 * Returns the element's `data-message` attribute, if it has one. The export keeps it so that people
 * who edit the image can find each message.
 */
function getMessageIdAttribute(element: Element): SvgAttributes {
  const message = element.getAttribute('data-message');
  return message === null ? {} : { 'data-message': message };
}

/**
 * Converts an element's computed fill and stroke to SVG attributes. Returns null if it has neither,
 * which means that it is only an invisible click target.
 */
function getStyleAttributes(style: CSSStyleDeclaration, hasFill: boolean): SvgAttributes | null {
  const read = (name: string) => style.getPropertyValue(name);
  const alpha = (name: string) => Number(read(name) || 1);
  const width = Number.parseFloat(read('stroke-width') || '1');
  const fill = hasFill ? parsePaint(read('fill'), alpha('fill-opacity')) : null;
  const stroke = width > 0 ? parsePaint(read('stroke'), alpha('stroke-opacity')) : null;
  if (!fill && !stroke) return null;
  if (!stroke) return getPaintAttributes('fill', fill);
  const lines = Object.entries(STROKE_DEFAULTS)
    .map(([name, initial]) => [name, read(name).replaceAll('px', ''), initial] as const)
    .filter(([, value, initial]) => value !== '' && value !== initial)
    .map(([name, value]) => [name, value] as const);
  const order = read('paint-order');
  return {
    ...(hasFill && getPaintAttributes('fill', fill)),
    ...getPaintAttributes('stroke', stroke),
    'stroke-width': width,
    ...Object.fromEntries(lines),
    ...(order !== '' && order !== 'normal' && { 'paint-order': order }),
  };
}

export function getFontAttributes(style: CSSStyleDeclaration): SvgAttributes {
  const read = (name: string) => style.getPropertyValue(name);
  const anchor = read('text-anchor');
  const isPrecise = read('text-rendering').toLowerCase() === 'geometricprecision';
  const spacing = Number.parseFloat(read('letter-spacing'));
  return {
    'font-family': withPortableFallback(read('font-family')),
    'font-size': Number.parseFloat(read('font-size')) || 12,
    ...(read('font-weight') !== '400' && { 'font-weight': read('font-weight') || 400 }),
    ...(read('font-style') === 'italic' && { 'font-style': 'italic' }),
    ...(anchor !== '' && anchor !== 'start' && { 'text-anchor': anchor }),
    ...(isPrecise && { 'text-rendering': 'geometricPrecision' }),
    // SVG has no attribute for this, so the image's stylesheet applies it.
    ...(read('font-variant-numeric') === 'tabular-nums' && { 'data-tabular': 'true' }),
    ...(spacing && { 'letter-spacing': spacing }),
  };
}

/**
 * Whether an element's box overlaps the exported area. If the area has zero width because there is
 * no layout, everything counts as visible.
 */
function intersectsArea(box: DOMRect, area: DOMRect): boolean {
  if (area.width === 0) return true;
  return (
    box.right > area.left - STROKE_OVERHANG &&
    box.left < area.right + STROKE_OVERHANG &&
    box.bottom > area.top - STROKE_OVERHANG &&
    box.top < area.bottom + STROKE_OVERHANG
  );
}

/**
 * Whether a text's box extends past the left or right edge of the exported area. Such a text is
 * left out, because a partly visible number would be misleading.
 */
function isCut(box: DOMRect, area: DOMRect): boolean {
  return area.width > 0 && (box.left < area.left - 1 || box.right > area.right + 1);
}
