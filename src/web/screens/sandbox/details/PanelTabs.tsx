import type { ReactElement } from 'react';
import { capitalize } from '#protocols/shared/protocolLabels';
import { TabBar } from '../../../design-system/TabBar.tsx';
import { useSessionPart } from '../../../hooks/useSession.ts';
import type { PanelTab } from '../../../services/details.ts';
import { updateDetails } from '../../../services/layout.ts';

interface PanelTabsProps {
  readonly tabs: readonly PanelTab[];
  readonly open: PanelTab;
  readonly prefix: string;
}

export function PanelTabs({ tabs, open, prefix }: PanelTabsProps): ReactElement {
  const layout = useSessionPart('layout');
  return (
    <TabBar
      name="Details"
      prefix={prefix}
      tabs={tabs.map((id) => ({ id, label: capitalize(id) }))}
      open={open}
      onOpen={(id) => updateDetails(layout, { tab: id as PanelTab })}
    />
  );
}
