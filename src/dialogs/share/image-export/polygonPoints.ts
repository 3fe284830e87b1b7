import type { Box } from '../../../lib/geometry';

/** The SVG points of a computed `clip-path: polygon(…)`, such as an arrow between two states. */
export function getPolygonPoints(clipPath: string, box: Box): string {
  const corners = clipPath.slice('polygon('.length, -1).split(',');
  const points = corners.map((corner) => {
    const [x = '', y = ''] = corner.match(/calc\(.*?\)|\S+/g) ?? [];
    return `${box.x + resolveLength(x, box.width)},${box.y + resolveLength(y, box.height)}`;
  });
  return points.join(' ');
}

/** A computed length is a sum of at most one percentage and one number of pixels. */
function resolveLength(length: string, whole: number): number {
  const terms = length.replaceAll(' ', '');
  const percent = Number(/(-?[\d.]+)%/.exec(terms)?.[1] ?? 0);
  const pixels = Number(/(-?[\d.]+)px/.exec(terms)?.[1] ?? 0);
  return (percent * whole) / 100 + pixels;
}
