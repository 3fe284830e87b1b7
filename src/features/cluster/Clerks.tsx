import { memo } from 'react';
import { formatAddress } from '../../sim/address';
import type { ClusterLayout } from './geometry/clusterLayout';
import { FIRST_CLERK_ADDRESS } from './geometry/curve';

/** Clerks sit in a row outside the ring, because they take no part in consensus. */
export const Clerks = memo(function Clerks({ layout }: { layout: ClusterLayout }) {
  const { width, height } = layout.clerk;
  return layout.clerkSpots
    .filter(({ first, last }) => first === last)
    .map(({ first, x }) => (
      <g key={first} className="clerk" transform={`translate(${x} ${layout.clerkRowY})`}>
        <rect x={-width / 2} y={-height / 2} width={width} height={height} rx={height / 2} />
        <text dy="0.36em" textAnchor="middle">
          {formatAddress(FIRST_CLERK_ADDRESS - 1 + first)}
        </text>
      </g>
    ));
});
