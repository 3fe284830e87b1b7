import { getMarkerWidth } from './historyGeometry.ts';

interface LinearizationMarkerProps {
  /** The call's position in the linearization. */
  readonly number: number;
  readonly x: number;
  readonly y: number;
  readonly highlighted: boolean;
}

/** A numbered marker at the point where a call took effect. */
export function LinearizationMarker({ number, x, y, highlighted }: LinearizationMarkerProps) {
  const width = getMarkerWidth(number);
  return (
    <g
      className="call-history-point"
      data-lit={highlighted || undefined}
      transform={`translate(${x} ${y})`}
    >
      <rect x={-width / 2} y={-8.5} width={width} height={17} rx={8.5} />
      <text y={4.2}>{number}</text>
    </g>
  );
}
