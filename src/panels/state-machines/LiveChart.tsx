import type { ReactElement, ReactNode } from 'react';
import { Statechart } from '../inspector/roles/Statechart';
import { formatTakenTransition } from '../inspector/roles/statechartLabels';
import { useChartText } from '../inspector/roles/useChartText';
import type { ChartRole } from './useChartRoles';
import './liveChart.css';

interface LiveChartProps {
  readonly view: ChartRole;
  /** The present values of the role's variables. */
  readonly variables: string | null;
  /** The heading. */
  readonly children: ReactNode;
}

/** A role's statechart beside the run, under its variables and the reason for its last transition. */
export function LiveChart({ view, variables, children }: LiveChartProps): ReactElement {
  const text = useChartText();
  const note = (view.state !== null && variables) || view.note;
  return (
    <div className="live-chart" data-role={view.machine.chart.role} data-earlier={view.isEarlier}>
      <div className="live-chart-head">{children}</div>
      <div className="live-chart-lines">
        {note && <p title={note}>{note}</p>}
        {view.reason && <p className="live-chart-reason">{text(view.reason.text)}</p>}
        {view.main && (
          <p className="live-chart-transition">{text(formatTakenTransition(view.main))}</p>
        )}
      </div>
      <Statechart view={view} />
    </div>
  );
}
