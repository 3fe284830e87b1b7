import type { ReactElement, ReactNode } from 'react';
import { formatAddress } from '../../sim/address';
import { Statechart } from '../inspector/roles/Statechart';
import type { ChartShape } from '../inspector/roles/statechartLayout';
import { useChartText } from '../inspector/roles/useChartText';
import type { DiscOptions } from '../inspector/roles/useDiscs';
import { useRoleVariables } from '../inspector/roles/useRoleVariables';
import { describeMove } from './machineWords';
import type { ChartRole } from './useChartRoles';
import './liveChart.css';

interface LiveChartProps extends DiscOptions {
  readonly view: ChartRole;
  readonly shape: ChartShape;
  /** The heading. */
  readonly children: ReactNode;
}

/** A role's statechart beside the run, under a sentence on its last transition. */
export function LiveChart({ children, ...chart }: LiveChartProps): ReactElement {
  const { view, subject } = chart;
  const { role } = view.machine.chart;
  const text = useChartText();
  const getVariables = useRoleVariables(subject, subject.lastEvent);
  // What an acceptor holds says more than an earlier transition does.
  const isRestingAcceptor =
    role === 'acceptor' && view.state !== null && (view.isEarlier || !view.main);
  const variables = isRestingAcceptor && getVariables(role);
  const sentence = variables
    ? `${formatAddress(subject.server)} ${variables}.`
    : text(describeMove(view, subject.server));
  return (
    <div className="live-chart" data-role={role} data-earlier={view.isEarlier}>
      <div className="live-chart-head">{children}</div>
      <p className="live-chart-sentence">{sentence}</p>
      <Statechart {...chart} />
    </div>
  );
}
