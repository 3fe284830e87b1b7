import { type DOMAttributes, type PointerEvent, useRef, useState } from 'react';
import { partitionNetwork } from '#engine/session/sandbox/partitionActions';
import { getPartitionGroups } from '#engine/snapshot/partitionGroups';
import type { Point } from '#lib/geometry';
import { type Address, formatAddress } from '#simulator/address';
import { distance } from '../../diagrams/cluster/layout/geometry';
import { usePageSession } from '../../hooks/useSession';
import { type DragZone, getDragZone, getPartitionAfterDrag } from './dragPartition';

/** A shorter movement counts as a click. */
const DRAG_THRESHOLD_PX = 6;

interface Drag {
  readonly pointerId: number;
  readonly start: Point;
  /** The card's centre, relative to the diagram's. */
  readonly home: Point;
}

interface CardDrag {
  /** Says what releasing the card will do; null unless one is being dragged. */
  readonly hint: string | null;
  getHandlers(server: Address): DOMAttributes<HTMLElement>;
}

/** Dragging a card outwards cuts the server off, and dragging it inwards reconnects it. */
export function useCardDrag(): CardDrag {
  const session = usePageSession();
  const [hint, setHint] = useState<string | null>(null);
  const drag = useRef<Drag | null>(null);
  const hasMoved = useRef(false);

  function getPartition(server: Address, zone: DragZone) {
    const { world } = session.store.getState().snapshot;
    return getPartitionAfterDrag(world.nodes.length, getPartitionGroups(world), server, zone);
  }

  function describeDrop(server: Address, zone: DragZone): string {
    const name = formatAddress(server);
    const groups = getPartition(server, zone);
    if (groups?.length === 1) return `Release to reconnect ${name}`;
    if (groups)
      return `Release to partition: ${groups.map((group) => group.map(formatAddress).join(' ')).join(' | ')}`;
    return getPartition(server, 'inside')
      ? `Drag ${name} inwards to reconnect it`
      : `Drag ${name} outwards to cut it off`;
  }

  function end({ currentTarget }: PointerEvent<HTMLElement>): void {
    drag.current = null;
    currentTarget.style.removeProperty('translate');
    setHint(null);
  }

  const getHandlers = (server: Address): DOMAttributes<HTMLElement> => ({
    onPointerDown({ button, isPrimary, pointerId, clientX, clientY, currentTarget }) {
      hasMoved.current = false;
      const diagram = currentTarget.closest('.cluster-diagram');
      if (button !== 0 || !isPrimary || !diagram) return;
      const [card, hub] = [getCenter(currentTarget), getCenter(diagram)];
      const { width, height } = currentTarget.getBoundingClientRect();
      const offset = { x: card.x - hub.x, y: card.y - hub.y };
      // A card that covers the centre has no outwards.
      const isCentral = Math.abs(offset.x) < width / 2 && Math.abs(offset.y) < height / 2;
      const home = isCentral ? { x: 0, y: 0 } : offset;
      drag.current = { pointerId, start: { x: clientX, y: clientY }, home };
    },
    onPointerMove(event) {
      if (drag.current?.pointerId !== event.pointerId || event.buttons === 0) return;
      const offset = getOffset(drag.current, event);
      if (!hasMoved.current && distance(offset, { x: 0, y: 0 }) < DRAG_THRESHOLD_PX) return;
      hasMoved.current = true;
      event.currentTarget.setPointerCapture(event.pointerId);
      event.currentTarget.style.translate = `${offset.x}px ${offset.y}px`;
      setHint(describeDrop(server, getDragZone(drag.current.home, offset)));
    },
    onPointerUp(event) {
      const { current } = drag;
      if (current?.pointerId !== event.pointerId) return;
      end(event);
      const groups = getPartition(server, getDragZone(current.home, getOffset(current, event)));
      if (hasMoved.current && groups) partitionNetwork(session, groups);
    },
    onPointerCancel: end,
    onClickCapture(event) {
      // The click that ends a drag must not kill the server. A keyboard click has `detail` 0.
      if (hasMoved.current && event.detail > 0) event.stopPropagation();
    },
  });
  return { hint, getHandlers };
}

const getOffset = ({ start }: Drag, { clientX, clientY }: PointerEvent): Point => ({
  x: clientX - start.x,
  y: clientY - start.y,
});

function getCenter(element: Element): Point {
  const { left, top, width, height } = element.getBoundingClientRect();
  return { x: left + width / 2, y: top + height / 2 };
}
