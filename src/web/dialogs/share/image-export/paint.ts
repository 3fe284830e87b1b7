import type { SvgAttributes } from './svgNode.ts';

/** A hex colour and an opacity, which every SVG viewer understands. */
export interface SvgPaint {
  readonly colour: string;
  readonly opacity: number;
}

/** Parses a computed CSS colour. Null if it is invisible. */
export function parsePaint(computed: string, opacity = 1): SvgPaint | null {
  const parts = numbersIn(computed);
  const [red, green, blue, alpha = 1] = parts;
  if (red === undefined || green === undefined || blue === undefined) {
    const isVisible = computed.startsWith('#') && opacity > 0;
    return isVisible ? { colour: computed, opacity } : null;
  }
  // Mixed colours are computed as color(srgb 0.5 0.5 0.5), all others as rgb(128, 128, 128).
  const unit = computed.startsWith('color(') ? 255 : 1;
  const totalOpacity = alpha * opacity;
  if (totalOpacity === 0) return null;
  return {
    colour: `#${[red, green, blue].map((part) => hex(part * unit)).join('')}`,
    opacity: totalOpacity,
  };
}

export function getPaintAttributes(
  property: 'fill' | 'stroke',
  paint: SvgPaint | null,
): SvgAttributes {
  if (!paint) return { [property]: 'none' };
  const { colour, opacity } = paint;
  return opacity === 1
    ? { [property]: colour }
    : { [property]: colour, [`${property}-opacity`]: opacity };
}

function numbersIn(computed: string): number[] {
  const inside = /^(?:rgba?|color)\((?:srgb )?(.*)\)$/.exec(computed)?.[1];
  return inside === undefined ? [] : inside.split(/[\s,/]+/).map(Number);
}

const hex = (part: number): string =>
  Math.round(Math.min(255, Math.max(0, part)))
    .toString(16)
    .padStart(2, '0');
