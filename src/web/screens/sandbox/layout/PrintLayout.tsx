import type { ComponentType } from 'react';
import { useStore } from 'zustand';
import { ErrorBoundary } from '../../../components/ErrorBoundary.tsx';
import { useDownload } from '../../../hooks/useDownload.ts';
import { useSession, useSessionPart } from '../../../hooks/useSession.ts';
import type { PanelName } from '../../../services/layout.ts';
import { loadDetails } from '../loadDetails.ts';
import { PANEL_COMPONENTS } from './panelComponents.tsx';
import './printLayout.css';

/**
 * The panels that are printed by default. The others are scrolling lists, which would be cut off on
 * paper.
 */
const PRINTABLE_PANELS: readonly PanelName[] = ['Cluster', 'Timeline', 'Log', 'Key/value'];

/** Prints the visible diagram panels, or the maximized panel. */
export function PrintLayout() {
  const hasClerks = useSession((state) => state.snapshot.world.clerks.length > 0);
  const layout = useStore(useSessionPart('layout'));
  // A maximized panel is on the screen, so its code has been downloaded.
  const code = useDownload(layout.full && loadDetails, () => {});
  const components: Partial<Record<PanelName, ComponentType>> =
    code?.ALL_PANELS ?? PANEL_COMPONENTS;
  const visiblePanels = (layout.columns?.flat() ?? PRINTABLE_PANELS).filter(
    (name) => hasClerks || name !== 'Key/value',
  );
  const printed = layout.full
    ? [layout.full]
    : PRINTABLE_PANELS.filter((name) => visiblePanels.includes(name));
  return (
    <div className="paper">
      {printed.map((name) => {
        const View = components[name];
        return (
          <ErrorBoundary key={name} name={name}>
            {View && <View />}
          </ErrorBoundary>
        );
      })}
    </div>
  );
}
