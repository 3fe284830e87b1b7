import { type CSSProperties, useCallback, useMemo, useRef, useState } from 'react';
import type { Point } from '../../lib/geometry';
import { useHighlights } from '../../page/hooks/useHighlights';
import { usePageSession, useSession } from '../../page/hooks/useSession';
import { partitionNetwork } from '../../session/partitionActions';
import type { Address } from '../../sim/address';
import { getMaxLabelLength } from '../../ui/messageLabel';
import { useMediaQuery } from '../../ui/useMediaQuery';
import { Clerks } from './Clerks';
import { ClusterMessages } from './ClusterMessages';
import { CollapsedClerks } from './CollapsedClerks';
import { CutLinks } from './CutLinks';
import { getCardLabels } from './cardLabels';
import { type CardDrag, DragHint, DragThresholds } from './DragHint';
import { EmptyHint } from './EmptyHint';
import { computeClusterLayout } from './geometry/clusterLayout';
import { getDragZone, getPartitionAfterDrag } from './geometry/dragging';
import { createMessageRoutes } from './geometry/messageRoutes';
import { HighlightedRoutes } from './HighlightedRoutes';
import { LostMessages } from './LostMessages';
import { LoopbackLinks, NetworkLinks } from './NetworkLinks';
import { PartitionWalls } from './PartitionWalls';
import { ServerCard } from './ServerCard';
import type { CanvasMetrics } from './useCanvasMetrics';
import { usePartitionSides } from './usePartitionSides';

/** Draws the ring of servers, their links and the messages in flight. */
export function ClusterCanvas({ canvas, scale }: CanvasMetrics) {
  const session = usePageSession();
  const snapshot = useSession((state) => state.snapshot);
  const focus = useSession((state) => state.focus);
  const trace = useSession((state) => state.trace);
  const selection = useSession((state) => state.selection);
  const highlight = useHighlights();
  const touch = useMediaQuery('(hover: none)');
  const [drag, setDrag] = useState<CardDrag | null>(null);
  const [firstClerk, setFirstClerk] = useState(1);

  const { nodes, clerks, cuts } = snapshot.world;
  const sides = usePartitionSides();
  const count = nodes.length;
  const layout = useMemo(
    () =>
      computeClusterLayout({
        count,
        clerks: clerks.length,
        firstClerk,
        canvas,
        scale,
        sides,
        touch,
      }),
    [count, clerks.length, firstClerk, canvas, scale, sides, touch],
  );
  const loops = useSession(({ scenario }) => scenario.cluster.toSelf === 'message');
  const labelLength = getMaxLabelLength(snapshot.protocol);
  const routes = useMemo(
    () => createMessageRoutes(layout, scale, labelLength),
    [layout, scale, labelLength],
  );

  const layoutRef = useRef(layout);
  layoutRef.current = layout;
  const onDrag = useCallback(
    (server: Address, at: Point | null) => setDrag(at && { server, at }),
    [],
  );
  const onDrop = useCallback(
    (server: Address, at: Point) => {
      const currentLayout = layoutRef.current;
      const zone = getDragZone(currentLayout, server, at);
      const groups = getPartitionAfterDrag(
        currentLayout.centers.length,
        currentLayout.sides,
        server,
        zone,
      );
      if (groups) partitionNetwork(session, groups);
    },
    [session],
  );

  return (
    <>
      <svg className="stage-links" aria-hidden width={canvas.width} height={canvas.height}>
        <title>Links</title>
        <NetworkLinks layout={layout} />
        {loops && <LoopbackLinks layout={layout} />}
        <Clerks layout={layout} />
        <PartitionWalls layout={layout} />
        <CutLinks layout={layout} cuts={cuts} />
        <HighlightedRoutes ways={routes} light={highlight.selection} trace={trace} />
        <HighlightedRoutes ways={routes} light={highlight.hover} trace={trace} />
        {drag && <DragThresholds layout={layout} drag={drag} />}
      </svg>
      <CollapsedClerks layout={layout} onOpen={setFirstClerk} />
      <EmptyHint at={layout.hub} />
      {nodes.map(({ address }) => (
        <ServerCard
          key={address}
          server={address}
          labels={getCardLabels(snapshot, address, focus)}
          seq={focus}
          shape={layout.card}
          home={layout.homes[address - 1] ?? layout.hub}
          center={layout.centers[address - 1] ?? layout.hub}
          dragPosition={drag?.server === address ? drag.at : null}
          highlightClass={
            selection?.kind === 'server' && selection.server === address
              ? 'is-selected'
              : highlight.hover.servers.has(address) || highlight.selection.servers.has(address)
                ? 'is-lit'
                : ''
          }
          movable={count > 1}
          onDrag={onDrag}
          onDrop={onDrop}
        />
      ))}
      <svg
        className="stage-messages"
        width={canvas.width}
        height={canvas.height}
        style={getZoomStyle(routes.zoom)}
      >
        <title>Messages under way</title>
        <LostMessages ways={routes} />
        <ClusterMessages routes={routes} {...highlight} />
      </svg>
      {drag && <DragHint layout={layout} drag={drag} />}
    </>
  );
}

function getZoomStyle(zoom: number): CSSProperties {
  return { '--message-zoom': zoom } as CSSProperties;
}
