import { type CSSProperties, type ReactElement, useEffect } from 'react';
import { useStore } from 'zustand';
import type { Size } from '../../../lib/geometry';
import { BarePanelsContext } from '../../../page/components/Panel';
import { ThrottledRender } from '../../../page/components/ThrottledRender';
import { useSession, useSessionPart } from '../../../page/hooks/useSession';
import { ClusterPanel } from '../../../panels/cluster/ClusterPanel';
import { SandboxMachineStrip } from '../../../panels/state-machines/SandboxMachineStrip';
import { BareTimelineAndLog } from '../../../panels/timeline/TimelineAndLogPanel';
import { getExpandedServer } from '../../../session/sandbox/expandRoles';
import { useElementSize } from '../../../ui/useElementSize';
import { PANEL_COMPONENTS } from '../layout/panelComponents';
import { useTextScale } from '../layout/useScreenShape';
import { fitPicture } from './fitPicture';
import { PictureToolbar } from './PictureToolbar';
import './sandboxPicture.css';

/** The sandbox without Details: the timeline and the log in one card, above the machines' strip. */
export function SandboxPicture(): ReactElement {
  const [ref, size] = useElementSize<HTMLDivElement>();
  const scale = useTextScale();
  const room: Size = { width: size.width / scale, height: size.height / scale };
  return (
    <div ref={ref} className="sandbox-picture">
      {size.width > 0 && <FittedPicture room={room} />}
    </div>
  );
}

function FittedPicture({ room }: { readonly room: Size }): ReactElement {
  const hidden = useStore(useSessionPart('layout'), (layout) => layout.hidden);
  const serverCount = useSession(({ snapshot }) => snapshot.world.nodes.length);
  const clientCount = useSession(({ snapshot }) => snapshot.world.clerks.length);
  const isClusterChosen = useSession(({ picture }) => picture === 'cluster');
  useClusterForRoles();
  const rowCount = serverCount + Math.max(0, clientCount - 1);
  const fit = fitPicture(room, rowCount);
  const hasClusterBelow = fit.hasClusterBelow && !hidden.includes('Cluster');
  const showsCluster = isClusterChosen && !hasClusterBelow;
  const counts = { '--rows': rowCount, '--servers': serverCount } as CSSProperties;
  return (
    <>
      <div className="picture-card" data-stacked={fit.isStacked} style={counts}>
        <ThrottledRender pace="legible">
          <PictureToolbar offersCluster={!hasClusterBelow} />
        </ThrottledRender>
        <div className="picture-diagrams">
          {showsCluster ? <ClusterAndLog /> : <BareTimelineAndLog isStacked={fit.isStacked} />}
        </div>
        {!hidden.includes('State machines') && (
          <ThrottledRender pace="legible">
            <SandboxMachineStrip isBrief={fit.hasBriefStrip} />
          </ThrottledRender>
        )}
      </div>
      {hasClusterBelow && <Cluster />}
    </>
  );
}

/** A server's separate roles are part of the cluster's picture, so asking for them chooses it. */
function useClusterForRoles(): void {
  const choosePicture = useSessionPart('choosePicture');
  const expandedServer = useSession(getExpandedServer);
  useEffect(() => {
    if (expandedServer !== null) choosePicture('cluster');
  }, [expandedServer, choosePicture]);
}

function ClusterAndLog(): ReactElement {
  return (
    <>
      <Cluster />
      <BarePanelsContext value={true}>
        <PANEL_COMPONENTS.Log />
      </BarePanelsContext>
    </>
  );
}

function Cluster(): ReactElement {
  return (
    <ThrottledRender pace="close">
      <ClusterPanel hasNetworkMenu={false} />
    </ThrottledRender>
  );
}
