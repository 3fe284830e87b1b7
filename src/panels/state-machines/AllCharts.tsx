import { ChevronsDown } from 'lucide-react';
import type { ReactElement } from 'react';
import { formatRole } from '../inspector/roles/statechartLabels';
import { LiveChart } from './LiveChart';
import { MachinesTitle } from './MachinesTitle';
import { useChartRoles } from './useChartRoles';
import { usePinnableSubject } from './usePinnableSubject';
import { useShowRole } from './useShowRole';

/** More charts than this need smaller text, and two lines for a sentence. */
const MAX_ROOMY_ROLES = 3;

interface AllChartsProps {
  /** Otherwise a server with many roles shows those that act, as in the strip. */
  readonly hasRoomForAll: boolean;
  onFold(): void;
}

/** The roles' statecharts side by side, in the strip's place. */
export function AllCharts({ hasRoomForAll, onFold }: AllChartsProps): ReactElement {
  const { subject, onPick } = usePinnableSubject();
  const { server } = subject;
  const roles = useChartRoles(subject, hasRoomForAll);
  const showRole = useShowRole();
  return (
    <section className="machine-strip all-charts" aria-label="State machines">
      <div className="all-charts-title">
        <p className="machine-strip-server">
          <MachinesTitle subject={subject} />
        </p>
        <button type="button" className="button button-plain machines-fold" onClick={onFold}>
          Fold <ChevronsDown size={16} aria-hidden="true" />
        </button>
      </div>
      <div className="all-charts-roles" data-crowded={roles.length > MAX_ROOMY_ROLES}>
        {roles.map((view) => {
          const { role } = view.machine.chart;
          return (
            <LiveChart key={role} view={view} shape="low" subject={subject} onPick={onPick}>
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
