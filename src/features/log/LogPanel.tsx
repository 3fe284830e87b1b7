import { Panel } from '../../page/components/Panel';
import { useSession } from '../../page/hooks/useSession';
import { LogGrid } from './LogGrid';
import { LogLegend } from './LogLegend';
import './logPanel.css';

/** Each server's state in every slot, below a row of the chosen values. */
export function LogPanel() {
  const legends = useSession((state) => state.preferences.legends);
  return (
    <Panel name="Log" tools={legends && <LogLegend />}>
      <LogGrid />
    </Panel>
  );
}
