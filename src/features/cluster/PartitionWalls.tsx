import { memo } from 'react';
import type { ClusterLayout } from './geometry/clusterLayout';
import { getPartitionWallPaths } from './geometry/walls';

export const PartitionWalls = memo(function PartitionWalls({ layout }: { layout: ClusterLayout }) {
  return getPartitionWallPaths(layout).map((path) => (
    <g key={path} className="wall">
      <path className="wall-ground" d={path} />
      <path className="wall-line" d={path} />
    </g>
  ));
});
