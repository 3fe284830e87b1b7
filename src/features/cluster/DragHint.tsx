import type { Point } from '../../lib/geometry';
import type { Address } from '../../sim/address';
import { formatAddress } from '../../sim/address';
import type { ClusterLayout } from './geometry/clusterLayout';
import { getDragThresholds, getDragZone, getPartitionAfterDrag } from './geometry/dragging';

export interface CardDrag {
  readonly server: Address;
  readonly at: Point;
}

/** The circles that a dragged card must cross to leave or rejoin the cluster. */
export function DragThresholds({ layout, drag }: { layout: ClusterLayout; drag: CardDrag }) {
  const { hub, sides } = layout;
  const { server } = drag;
  const { outer, inner } = getDragThresholds(layout, server);
  const zone = getDragZone(layout, server, drag.at);
  const count = layout.centers.length;
  const canReturn = getPartitionAfterDrag(count, sides, server, 'inside') !== null;
  const canLeave = getPartitionAfterDrag(count, sides, server, 'outside') !== null;
  return (
    <>
      {canReturn && (
        <circle
          className="drag-mark"
          data-passed={zone === 'inside'}
          cx={hub.x}
          cy={hub.y}
          r={inner}
        />
      )}
      {canLeave && !canReturn && (
        <circle
          className="drag-mark"
          data-passed={zone === 'outside'}
          cx={hub.x}
          cy={hub.y}
          r={outer}
        />
      )}
    </>
  );
}

/** Describes what releasing the card will do. */
export function DragHint({ layout, drag }: { layout: ClusterLayout; drag: CardDrag }) {
  return <p className="drag-hint">{describeDrop(layout, drag)}</p>;
}

function describeDrop(layout: ClusterLayout, { server, at }: CardDrag): string {
  const { sides } = layout;
  const count = layout.centers.length;
  const groups = getPartitionAfterDrag(count, sides, server, getDragZone(layout, server, at));
  if (groups?.length === 1) return `Let go: ${formatAddress(server)} is back, the network is whole`;
  if (groups)
    return `Let go: ${groups.map((group) => group.map(formatAddress).join(' ')).join(' | ')}`;
  if (getPartitionAfterDrag(count, sides, server, 'inside'))
    return `Drag ${formatAddress(server)} into the ring to join it again`;
  return `Drag ${formatAddress(server)} outwards to cut it off`;
}
