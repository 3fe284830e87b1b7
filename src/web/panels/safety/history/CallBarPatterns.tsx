/** SVG patterns and masks that distinguish bars without relying on colour. */
export function CallBarPatterns({ id, scale }: { id: string; scale: number }) {
  const size = 7 * scale;
  const tile = { width: size, height: size, patternUnits: 'userSpaceOnUse' };
  return (
    <defs>
      <pattern id={`${id}-append`} {...tile} patternTransform="rotate(45)">
        <line className="call-history-hatch" y2={size} strokeWidth={2 * scale} />
      </pattern>
      <pattern id={`${id}-stuck`} {...tile} patternTransform="rotate(-45)">
        <line className="call-history-bars" y2={size} strokeWidth={2.5 * scale} />
      </pattern>
      <linearGradient id={`${id}-fade`}>
        <stop offset="0.45" stopColor="white" />
        <stop offset="1" stopColor="white" stopOpacity={0.08} />
      </linearGradient>
      <mask id={`${id}-open`} maskContentUnits="objectBoundingBox">
        <rect width="1" height="1" fill={`url(#${id}-fade)`} />
      </mask>
    </defs>
  );
}
