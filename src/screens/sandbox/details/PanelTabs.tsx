import type { ReactElement } from 'react';
import type { PanelTab } from '../../../page/details';
import { useSessionPart } from '../../../page/hooks/useSession';
import { updateDetails } from '../../../page/layout';
import { capitalize } from '../../../paxos/protocolLabels';
import { TabBar } from '../../../ui/TabBar';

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
