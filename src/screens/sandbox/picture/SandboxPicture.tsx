import { type CSSProperties, type ReactElement, useEffect } from 'react';
import { BarePanelsContext } from '../../../page/components/Panel';
import { useEmbeddedIn } from '../../../page/hooks/useEmbeddedIn';
import { useIsNewRun } from '../../../page/hooks/useIsNewRun';
import { useSession, useSessionPart } from '../../../page/hooks/useSession';
import { BareTimelineAndLog } from '../../../panels/timeline/TimelineAndLogPanel';
import { getExpandedServer } from '../../../session/sandbox/expandRoles';
import { getAskedPicture } from '../../../session/state/lookBack';
import { ClusterBesideLog, PANEL_COMPONENTS } from '../layout/panelComponents';
import { ExperimentButtons } from '../toolbar/experiments/ExperimentButtons';
import { ExperimentCards } from '../toolbar/experiments/ExperimentCards';
import { ClickInvitation } from './ClickInvitation';
import type { PictureFit } from './fitPicture';
import { useMachines } from './useMachines';
import { countRows } from './usePictureFit';
import './sandboxPicture.css';

/** The sandbox without Details: the timeline and the log, above the state machines. */
export function SandboxPicture({ fit }: { readonly fit: PictureFit }): ReactElement {
  const serverCount = useSession(({ snapshot }) => snapshot.world.nodes.length);
  const rowCount = useSession(countRows);
  const showsCluster = useSession(getAskedPicture) === 'cluster';
  const isNewRun = useIsNewRun();
  // An embed may not replace its run.
  const isEmbedded = useEmbeddedIn() !== null;
  const offersExperiments = isNewRun && !isEmbedded;
  const machines = useMachines(fit);
  useClusterForRoles();
  const counts = { '--rows': rowCount, '--servers': serverCount } as CSSProperties;
  return (
    <div className="sandbox-picture">
      <div className="picture-card" data-stacked={fit.isStacked} style={counts}>
        <div
          className="picture-diagrams"
          data-cluster={showsCluster || undefined}
          data-has-chart={Boolean(machines.side)}
        >
          {showsCluster ? (
            <>
              <ClusterAndLog />
              {machines.side}
            </>
          ) : (
            <ClickInvitation>
              <BareTimelineAndLog
                isStacked={fit.isStacked}
                overlay={
                  <>
                    {offersExperiments && <ExperimentCards />}
                    {machines.side}
                  </>
                }
              />
            </ClickInvitation>
          )}
        </div>
        {showsCluster && offersExperiments && <ExperimentButtons />}
        {machines.below}
      </div>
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
