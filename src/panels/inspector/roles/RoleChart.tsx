import { type ReactElement, useState } from 'react';
import type { RoleView } from '../../../session/views/roleViews';
import { Statechart } from './Statechart';
import { TransitionList } from './TransitionList';
import type { DiscOptions } from './useDiscs';
import './pseudocode.css';
import './roleChart.css';

interface RoleChartProps extends DiscOptions {
  readonly view: RoleView;
  /** The present values of the role's variables. */
  readonly variables: string | null;
}

/** Lists the transitions of the state that the user chose, or else those that the event chose from. */
export function RoleChart({ view, variables, ...discOptions }: RoleChartProps): ReactElement {
  const [picked, setPicked] = useState<{ state: string; at: string } | null>(null);
  const at = `${view.state} ${view.main?.id}`;
  const listed =
    picked?.at === at
      ? picked.state
      : (view.main?.from ?? view.state ?? view.machine.chart.initial);
  return (
    <div className="role-chart">
      {view.note && <p className="role-chart-note muted">{view.note}</p>}
      {variables && <p className="role-chart-note">{`Now: ${variables}`}</p>}
      <Statechart
        shape="narrow"
        {...discOptions}
        view={view}
        listing={{ state: listed, onList: (state) => setPicked({ state, at }) }}
      />
      <p className="role-chart-source muted">
        This is the XState machine that the server is running.
      </p>
      <TransitionList view={view} state={listed} />
    </div>
  );
}
