import type { Box } from '#lib/geometry';
import {
  type CornerRadii,
  fitCornerRadii,
  getRoundedBoxPath,
} from '../../../design-system/roundedBox.ts';
import { getPaintAttributes, parsePaint, type SvgPaint } from './paint.ts';
import type { StripePatterns } from './stripePatterns.ts';
import { createSvgNode, type SvgAttributes, type SvgNode } from './svgNode.ts';

interface BorderSide {
  readonly width: number;
  readonly style: string;
  readonly paint: SvgPaint | null;
}

/**
 * Converts an element's CSS box to SVG: its unblurred shadows, background, borders and outline, but
 * not its content.
 */
export function boxToSvg(
  style: CSSStyleDeclaration,
  box: Box,
  patterns: StripePatterns,
): SvgNode[] {
  const radius = cornersOf(style, box);
  return [
    ...getShadowRings(style.boxShadow, box, radius),
    ...getBackgrounds(style, box, radius, patterns),
    ...bordersOf(style, box, radius),
    ...outlineOf(style, box, radius),
  ];
}

/**
 * Converts the unblurred `box-shadow`s, which draw rings around an element, to SVG shapes. Other
 * shadows are only decoration and are left out. The order is reversed, because CSS lists the
 * topmost shadow first.
 */
function getShadowRings(shadows: string, box: Box, radius: CornerRadii): SvgNode[] {
  return shadows
    .split(/,\s*(?=rgb|color)/)
    .map((shadow) => {
      const [, colour = '', x, y, blur, spread] =
        /^(.*\)) (\S+)px (\S+)px (\S+)px (\S+)px$/.exec(shadow) ?? [];
      const paint = parsePaint(colour);
      const by = Number(spread);
      if (!paint || !(by > 0) || Number(x) || Number(y) || Number(blur)) return null;
      return rect(expandBox(box, by), expandRadii(radius, by), getPaintAttributes('fill', paint));
    })
    .filter((ring) => ring !== null)
    .reverse();
}

function getBackgrounds(
  style: CSSStyleDeclaration,
  box: Box,
  radius: CornerRadii,
  patterns: StripePatterns,
) {
  const colour = parsePaint(style.backgroundColor);
  const fills: SvgAttributes[] = [
    ...(colour ? [getPaintAttributes('fill', colour)] : []),
    ...patterns.fillsOf(style.backgroundImage).map((fill) => ({ fill })),
  ];
  return fills.map((fill) => rect(box, radius, fill));
}

function bordersOf(style: CSSStyleDeclaration, box: Box, radius: CornerRadii): SvgNode[] {
  const edge = (side: string): BorderSide => ({
    width: parsePx(style.getPropertyValue(`border-${side}-width`)),
    style: style.getPropertyValue(`border-${side}-style`),
    paint: parsePaint(style.getPropertyValue(`border-${side}-color`)),
  });
  const [top, right, bottom, left] = ['top', 'right', 'bottom', 'left'].map(edge) as [
    BorderSide,
    BorderSide,
    BorderSide,
    BorderSide,
  ];
  if ([right, bottom, left].every((other) => isSame(other, top))) {
    const frame = { ...getPaintAttributes('fill', null), ...strokeOf(top) };
    const inner = expandBox(box, -top.width / 2);
    return isVisible(top) ? [rect(inner, expandRadii(radius, -top.width / 2), frame)] : [];
  }
  const { x, y, width, height } = box;
  const line = (of: BorderSide, x1: number, y1: number, x2: number, y2: number) =>
    isVisible(of) ? [createSvgNode('line', { x1, y1, x2, y2, ...strokeOf(of) })] : [];
  const half = ({ width: wide }: BorderSide) => wide / 2;
  return [
    ...line(top, x, y + half(top), x + width, y + half(top)),
    ...line(right, x + width - half(right), y, x + width - half(right), y + height),
    ...line(bottom, x, y + height - half(bottom), x + width, y + height - half(bottom)),
    ...line(left, x + half(left), y, x + half(left), y + height),
  ];
}

function outlineOf(style: CSSStyleDeclaration, box: Box, radius: CornerRadii): SvgNode[] {
  const width = parsePx(style.outlineWidth);
  const edge: BorderSide = {
    width,
    style: style.outlineStyle,
    paint: parsePaint(style.outlineColor),
  };
  if (!isVisible(edge)) return [];
  const by = parsePx(style.outlineOffset) + width / 2;
  return [
    rect(expandBox(box, by), expandRadii(radius, by), {
      ...getPaintAttributes('fill', null),
      ...strokeOf(edge),
    }),
  ];
}

const isVisible = ({ width, style, paint }: BorderSide): boolean =>
  width > 0 && style !== 'none' && style !== 'hidden' && paint !== null;

const isSame = (a: BorderSide, b: BorderSide): boolean =>
  a.width === b.width && a.style === b.style && a.paint?.colour === b.paint?.colour;

function strokeOf({ width, style, paint }: BorderSide): SvgAttributes {
  const dashes = { dashed: `${3 * Math.max(1, width / 1.5)}`, dotted: `${width}` }[style];
  return {
    ...getPaintAttributes('stroke', paint),
    'stroke-width': width,
    ...(dashes && { 'stroke-dasharray': `${dashes} ${dashes}` }),
  };
}

function rect(box: Box, radius: CornerRadii, attributes: SvgAttributes): SvgNode {
  const [a, b, c, d] = radius;
  return a === b && b === c && c === d
    ? createSvgNode('rect', { ...box, ...(a > 0 && { rx: a }), ...attributes })
    : createSvgNode('path', { d: getRoundedBoxPath(box, radius), ...attributes });
}

const cornersOf = (style: CSSStyleDeclaration, box: Box): CornerRadii =>
  fitCornerRadii(
    [
      parsePx(style.borderTopLeftRadius),
      parsePx(style.borderTopRightRadius),
      parsePx(style.borderBottomRightRadius),
      parsePx(style.borderBottomLeftRadius),
    ],
    box,
  );

const expandRadii = (corners: CornerRadii, by: number): CornerRadii =>
  corners.map((radius) => Math.max(0, radius + by)) as unknown as CornerRadii;

const expandBox = ({ x, y, width, height }: Box, by: number): Box => ({
  x: x - by,
  y: y - by,
  width: Math.max(0, width + 2 * by),
  height: Math.max(0, height + 2 * by),
});

export const parsePx = (length: string): number => Number.parseFloat(length) || 0;
