import { Panel } from '../../page/components/Panel';
import { useSession } from '../../page/hooks/useSession';
import { getUnfoldedServer } from '../../session/unfoldRoles';
import { ServerRolesView } from '../roles/ServerRolesView';
import { ClusterCanvas } from './ClusterCanvas';
import { ClusterContextMenu } from './ClusterContextMenu';
import { ClusterLegend } from './ClusterLegend';
import { NetworkToolbar } from './NetworkToolbar';
import { useCanvasMetrics } from './useCanvasMetrics';
import { useLongPressGuard } from './useLongPressGuard';
import './clusterPanel.css';
import './serverCard.css';
import './clusterCanvas.css';

/** Shows the servers on a ring and the messages between them. */
export function ClusterPanel() {
  const legends = useSession((state) => state.preferences.legends);
  const { canvas, ruler, metrics } = useCanvasMetrics();
  const expandedServer = useSession(getUnfoldedServer);
  const guard = useLongPressGuard();
  return (
    <Panel name="Cluster" tools={<NetworkToolbar />}>
      <div className="cluster">
        <div className="cluster-halves">
          <ClusterContextMenu>
            <div className="cluster-stage" ref={canvas} {...guard}>
              <span className="ruler" ref={ruler} aria-hidden />
              {metrics && <ClusterCanvas {...metrics} />}
            </div>
          </ClusterContextMenu>
          {expandedServer !== null && <ServerRolesView server={expandedServer} />}
        </div>
        {legends && <ClusterLegend />}
      </div>
    </Panel>
  );
}
