import { useStore } from 'zustand';
import { ErrorBoundary } from '../../../page/components/ErrorBoundary';
import { useSession, useSessionPart } from '../../../page/hooks/useSession';
import { getShownPanels, type PanelName } from '../../../page/layout';
import { PANEL_COMPONENTS } from './panelComponents';
import './printLayout.css';

/** The other panels are lists, which would be cut off on paper. */
const PRINTABLE_PANELS: readonly PanelName[] = ['Cluster', 'Timeline', 'Log', 'Key/value'];

/** Prints the visible diagram panels, or the maximized panel. */
export function PrintLayout() {
  const hasClerks = useSession((state) => state.snapshot.world.clerks.length > 0);
  const layout = useStore(useSessionPart('layout'));
  const visiblePanels = getShownPanels(layout, hasClerks);
  const printed = layout.full
    ? [layout.full]
    : PRINTABLE_PANELS.filter((name) => visiblePanels.includes(name));
  return (
    <div className="paper">
      {printed.map((name) => {
        const View = PANEL_COMPONENTS[name];
        return (
          <ErrorBoundary key={name} name={name}>
            <View />
          </ErrorBoundary>
        );
      })}
    </div>
  );
}
