import { getPaintAttributes, parsePaint } from './paint.ts';
import { createSvgNode, type SvgNode } from './svgNode.ts';

/**
 * Converts striped CSS backgrounds to SVG patterns, and collects those patterns so that an image
 * defines each only once.
 */
export interface StripePatterns {
  /** The SVG fill of each striped layer of a CSS background, bottom layer first. */
  fillsOf(backgroundImage: string): string[];
  getDefinitions(): SvgNode[];
}

export function createStripePatterns(): StripePatterns {
  const known = new Map<string, SvgNode>();
  const nameFor = (layer: string): string | null => {
    if (!known.has(layer)) {
      const pattern = patternOf(layer, `stripes-${known.size + 1}`);
      if (!pattern) return null;
      known.set(layer, pattern);
    }
    return `url(#${known.get(layer)?.attributes.id})`;
  };
  return {
    fillsOf: (image) =>
      layersOf(image)
        .map(nameFor)
        .filter((name) => name !== null)
        .reverse(),
    getDefinitions: () => [...known.values()],
  };
}

/** Splits a computed `background-image` into its repeating gradients, topmost first as in CSS. */
function layersOf(image: string): string[] {
  return image.split(/,\s*(?=repeating-linear-gradient\()/);
}

/**
 * Converts a computed `repeating-linear-gradient` of stripes to an SVG `<pattern>`. Returns null if
 * the layer is not such a gradient.
 */
function patternOf(layer: string, id: string): SvgNode | null {
  const angle = /^repeating-linear-gradient\((-?[\d.]+)deg,/.exec(layer)?.[1];
  if (angle === undefined) return null;
  const stops = [...layer.matchAll(/((?:rgba?|color)\([^)]*\))((?:\s+[\d.]+px)+)/g)].flatMap(
    ([, colour = '', places = '']) =>
      places
        .trim()
        .split(/\s+/)
        .map((place) => ({ colour, at: Number.parseFloat(place) })),
  );
  const period = stops.at(-1)?.at ?? 0;
  if (period === 0) return null;
  const bands = stops.slice(1).map(({ colour, at }, i) => {
    const before = stops[i];
    const paint = parsePaint(colour);
    if (!before || !paint || before.colour !== colour || at <= before.at) return null;
    const width = at - before.at;
    return createSvgNode('rect', {
      x: before.at,
      width,
      height: period,
      ...getPaintAttributes('fill', paint),
    });
  });
  const patternTransform = `rotate(${Number(angle) - 90})`;
  const size = { width: period, height: period, patternUnits: 'userSpaceOnUse' };
  return createSvgNode('pattern', { id, ...size, patternTransform }, bands);
}
