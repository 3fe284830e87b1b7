import { Scissors } from 'lucide-react';
import { memo } from 'react';
import type { CutLink } from '../../sim/world';
import type { ClusterLayout } from './geometry/clusterLayout';
import { curveBetween, curveToSvgPath, formatSvgPoint, getPointOnCurve } from './geometry/curve';
import { addVectors, normalizeVector, scaleVector, subtractVectors } from './geometry/vectors';

const ARROWHEAD_SIZE = 6;
const ICON_SIZE = 14;

/** Draws each cut link direction as a broken arrow. A partition is drawn as a wall instead. */
export const CutLinks = memo(function CutLinks({
  layout,
  cuts,
}: {
  layout: ClusterLayout;
  cuts: readonly CutLink[];
}) {
  if (layout.sides) return null;
  return cuts.map(({ from, to }) => {
    const curve = curveBetween(layout, from, to);
    const middle = getPointOnCurve(curve, 0.5);
    const ahead = normalizeVector(subtractVectors(curve.end, curve.control));
    const wing = scaleVector({ x: -ahead.y, y: ahead.x }, ARROWHEAD_SIZE * 0.6);
    const back = subtractVectors(curve.end, scaleVector(ahead, ARROWHEAD_SIZE));
    return (
      <g key={`${from}-${to}`} className="cut-link">
        <path d={curveToSvgPath(curve)} pathLength={100} strokeDasharray="38 24 38" />
        <path
          d={`M${formatSvgPoint(addVectors(back, wing))}L${formatSvgPoint(curve.end)}L${formatSvgPoint(subtractVectors(back, wing))}`}
        />
        <Scissors
          x={middle.x - ICON_SIZE / 2}
          y={middle.y - ICON_SIZE / 2}
          width={ICON_SIZE}
          height={ICON_SIZE}
        />
      </g>
    );
  });
});
