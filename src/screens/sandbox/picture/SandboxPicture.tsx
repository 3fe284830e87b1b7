import { type CSSProperties, type ReactElement, useEffect } from 'react';
import { useStore } from 'zustand';
import { BarePanelsContext } from '../../../page/components/Panel';
import { ThrottledRender } from '../../../page/components/ThrottledRender';
import { useIsNewRun } from '../../../page/hooks/useIsNewRun';
import { useSession, useSessionPart } from '../../../page/hooks/useSession';
import { SandboxMachineStrip } from '../../../panels/state-machines/SandboxMachineStrip';
import { BareTimelineAndLog } from '../../../panels/timeline/TimelineAndLogPanel';
import { getAskedPicture } from '../../../session/lookBack';
import { getExpandedServer } from '../../../session/sandbox/expandRoles';
import { BREAKPOINTS } from '../../../ui/breakpoints';
import { useMediaQuery } from '../../../ui/useMediaQuery';
import { ClusterBesideLog, PANEL_COMPONENTS } from '../layout/panelComponents';
import { ExperimentButtons } from '../toolbar/experiments/ExperimentButtons';
import { ExperimentCards } from '../toolbar/experiments/ExperimentCards';
import { ClickInvitation } from './ClickInvitation';
import type { PictureFit } from './fitPicture';
import { countRows } from './usePictureFit';
import './sandboxPicture.css';

/** The sandbox without Details: the timeline and the log, above the machines' strip. */
export function SandboxPicture({ fit }: { readonly fit: PictureFit }): ReactElement {
  const hidden = useStore(useSessionPart('layout'), (layout) => layout.hidden);
  const serverCount = useSession(({ snapshot }) => snapshot.world.nodes.length);
  const rowCount = useSession(countRows);
  const isClusterChosen = useSession(getAskedPicture) === 'cluster';
  const isNewRun = useIsNewRun();
  // In a low window the strip follows the diagrams out of view, so a brief one would gain nothing.
  const isLow = useMediaQuery(BREAKPOINTS.low);
  useClusterForRoles();
  const showsCluster = isClusterChosen && !fit.hasClusterBelow;
  const counts = { '--rows': rowCount, '--servers': serverCount } as CSSProperties;
  return (
    <div className="sandbox-picture">
      <div className="picture-card" data-stacked={fit.isStacked} style={counts}>
        <div className="picture-diagrams">
          {showsCluster ? (
            <ClusterAndLog />
          ) : (
            <ClickInvitation>
              <BareTimelineAndLog
                isStacked={fit.isStacked}
                overlay={isNewRun && <ExperimentCards />}
              />
            </ClickInvitation>
          )}
        </div>
        {showsCluster && isNewRun && <ExperimentButtons />}
        {!hidden.includes('State machines') && (
          <ThrottledRender pace="legible">
            <SandboxMachineStrip isBrief={fit.hasBriefStrip && !isLow} />
          </ThrottledRender>
        )}
      </div>
      {fit.hasClusterBelow && <PANEL_COMPONENTS.Cluster />}
    </div>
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
      <ClusterBesideLog />
      <BarePanelsContext value={true}>
        <PANEL_COMPONENTS.Log />
      </BarePanelsContext>
    </>
  );
}
