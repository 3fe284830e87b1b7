import { type ReactElement, useId } from 'react';
import { useStore } from 'zustand';
import { ErrorBoundary } from '../../../page/components/ErrorBoundary';
import { PanelTabsContext } from '../../../page/components/Panel';
import { useSessionPart } from '../../../page/hooks/useSession';
import { getFrontPanel, type PanelGroup, type PanelName, showPanel } from '../../../page/layout';
import { SafetyTabLabel } from '../../../panels/safety/SafetyTabLabel';
import { getTabPanelProps, TabBar } from '../../../ui/TabBar';
import { ALL_PANELS } from './allPanels';

/** One panel, or several behind tabs. The Safety tab always shows its status light. */
export function TabbedPanels({ panels }: { readonly panels: PanelGroup }): ReactElement | null {
  const layout = useSessionPart('layout');
  const open = useStore(layout, (state) => getFrontPanel(state, panels));
  const prefix = useId();
  if (!open) return null;
  const View = ALL_PANELS[open];
  const view = (
    <ErrorBoundary key={open} name={open}>
      <View />
    </ErrorBoundary>
  );
  if (panels.length === 1) return view;
  const tabs = (
    <TabBar
      name={panels.map((name, i) => (i === 0 ? name : name.toLowerCase())).join(' or ')}
      prefix={prefix}
      tabs={panels.map((id) => ({
        id,
        label: id === 'Safety' ? <SafetyTabLabel name="Safety" /> : id,
      }))}
      open={open}
      onOpen={(id) => showPanel(layout, id as PanelName)}
    />
  );
  return (
    <PanelTabsContext value={tabs}>
      <div className="panel-tabs" {...getTabPanelProps(prefix, open)}>
        {view}
      </div>
    </PanelTabsContext>
  );
}
