import { ChevronsDown } from 'lucide-react';
import type { ReactElement } from 'react';
import { useSubject } from '../../page/hooks/useSubject';
import { formatRole } from '../inspector/roles/statechartLabels';
import { useRoleVariables } from '../inspector/roles/useRoleVariables';
import { LiveChart } from './LiveChart';
import { MachinesTitle } from './MachinesTitle';
import { MAX_ROOMY_ROLES } from './stripRow';
import { useChartRoles } from './useChartRoles';
import { useShowRole } from './useShowRole';

interface AllChartsProps {
  /** Otherwise a server with many roles shows those that act, as in the strip. */
  readonly hasRoomForAll: boolean;
  onFold(): void;
}

/** A server's statecharts side by side, in the strip's place. */
export function AllCharts({ hasRoomForAll, onFold }: AllChartsProps): ReactElement {
  const subject = useSubject();
  const { server, seq } = subject;
  const roles = useChartRoles(subject, hasRoomForAll);
  const getVariables = useRoleVariables(subject, subject.lastEvent);
  const showRole = useShowRole();
  return (
    <section className="machine-strip all-charts" aria-label="State machines">
      <div className="all-charts-title">
        <p className="machine-strip-server">
          <MachinesTitle server={server} seq={seq} />
        </p>
        <button type="button" className="button button-plain machines-fold" onClick={onFold}>
          Fold <ChevronsDown size={16} aria-hidden="true" />
        </button>
      </div>
      <div className="all-charts-roles" data-crowded={roles.length > MAX_ROOMY_ROLES}>
        {roles.map((view) => {
          const { role } = view.machine.chart;
          return (
            <LiveChart key={role} view={view} variables={getVariables(role)}>
              <button
                type="button"
                className="button button-link"
                title="Show its pseudo-code"
                onClick={() => showRole({ server, role }, 'code')}
              >
                {formatRole(role)}
              </button>
            </LiveChart>
          );
        })}
      </div>
    </section>
  );
}
