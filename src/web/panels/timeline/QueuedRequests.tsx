import type { ReactNode } from 'react';
import { formatQueuedCalls, getQueueLength } from '#engine/snapshot/queuedCalls';
import type { ClusterWorld } from '#protocols/api/world';
import { formatAddress } from '#simulator/address';
import { placeQueues } from '../../diagrams/timeline/layout/placeQueues.ts';
import type { TimelineDrawing } from '../../diagrams/timeline/view/Timeline.tsx';
import './queuedRequests.css';

const MAX_CHIPS = 6;

interface QueuedRequestsProps {
  readonly clients: ClusterWorld['clerks'];
  readonly drawing: TimelineDrawing;
}

/**
 * Shows the requests that each client has queued but not yet sent, as small badges on the client's
 * lane in the timeline.
 */
export function QueuedRequests({ clients, drawing }: QueuedRequestsProps): ReactNode {
  const { layout, fontSize, nameWidth } = drawing;
  // In the views with columns, the clients have no lanes.
  if (layout.view === 'columns') return null;
  const queues = clients
    .filter((client) => getQueueLength(client) > 0)
    .map((client) => ({
      lane: client.address,
      requests: formatQueuedCalls(client, MAX_CHIPS),
      length: getQueueLength(client),
    }));
  if (queues.length === 0) return null;
  return placeQueues(layout, drawing, queues).map(({ lane, length, parts }) => (
    <div
      key={lane}
      className="queued-requests"
      role="img"
      aria-label={`${formatAddress(lane)} has ${length} queued`}
      style={{ fontSize }}
      translate="no"
    >
      {parts.map(({ kind, text, box }) => (
        <span
          key={box.x}
          data-kind={kind}
          style={{
            width: `${box.width}em`,
            height: `${box.height}em`,
            translate: `${nameWidth + box.x}em ${box.y}em`,
          }}
        >
          {text}
        </span>
      ))}
    </div>
  ));
}
