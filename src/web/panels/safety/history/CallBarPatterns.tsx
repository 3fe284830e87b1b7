interface CallBarPatternsProps {
  readonly id: string;
  /**
   * Whether time runs downwards. The bar of a call that has not returned fades out in the direction
   * of time.
   */
  readonly isUpright: boolean;
}

/** SVG patterns and masks that distinguish bars without relying on colour. */
export function CallBarPatterns({ id, isUpright }: CallBarPatternsProps) {
  const size = 7;
  const tile = { width: size, height: size, patternUnits: 'userSpaceOnUse' };
  return (
    <defs>
      <pattern id={`${id}-append`} {...tile} patternTransform="rotate(45)">
        <line className="call-history-hatch" y2={size} strokeWidth={2} />
      </pattern>
      <pattern id={`${id}-stuck`} {...tile} patternTransform="rotate(-45)">
        <line className="call-history-bars" y2={size} strokeWidth={2.5} />
      </pattern>
      <linearGradient id={`${id}-fade`} x2={isUpright ? 0 : 1} y2={isUpright ? 1 : 0}>
        <stop offset="0.45" stopColor="white" />
        <stop offset="1" stopColor="white" stopOpacity={0.08} />
      </linearGradient>
      <mask id={`${id}-open`} maskContentUnits="objectBoundingBox">
        <rect width="1" height="1" fill={`url(#${id}-fade)`} />
      </mask>
    </defs>
  );
}
