import type { Size } from '#lib/geometry';

/** The radii of a box's four corners, clockwise from the top left. */
export type CornerRadii = readonly [number, number, number, number];

/** Scales all radii down if any would overlap, as CSS does. */
export function fitCornerRadii([a, b, c, d]: CornerRadii, { width, height }: Size): CornerRadii {
  const factor = Math.min(
    1,
    width / Math.max(a + b, c + d, 1e-9),
    height / Math.max(b + c, d + a, 1e-9),
  );
  return [a * factor, b * factor, c * factor, d * factor];
}

/** The SVG path of a box with a separate radius for each corner. */
export function getRoundedBoxPath(
  { x, y, width, height }: Size & { readonly x: number; readonly y: number },
  [a, b, c, d]: CornerRadii,
): string {
  const corner = (r: number, dx: number, dy: number) =>
    `a${formatSvgNumber(r)} ${formatSvgNumber(r)} 0 0 1 ${formatSvgNumber(r * dx)} ${formatSvgNumber(r * dy)}`;
  return [
    `M${formatSvgNumber(x + a)} ${formatSvgNumber(y)}`,
    `h${formatSvgNumber(width - a - b)}${corner(b, 1, 1)}`,
    `v${formatSvgNumber(height - b - c)}${corner(c, -1, 1)}`,
    `h${formatSvgNumber(c + d - width)}${corner(d, -1, -1)}`,
    `v${formatSvgNumber(d + a - height)}${corner(a, 1, -1)}Z`,
  ].join('');
}

/** Formats a coordinate for an SVG path, rounded to a hundredth of a pixel. */
export const formatSvgNumber = (value: number): string => String(Math.round(value * 100) / 100);
