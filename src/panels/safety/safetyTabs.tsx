import type { ComponentType, ReactNode } from 'react';
import { useDownload } from '../../page/hooks/useDownload';
import { useSessionPart } from '../../page/hooks/useSession';
import { BugList } from './bugs/BugList';
import { PropertyList } from './PropertyList';
import { SafetyTabLabel } from './SafetyTabLabel';

export interface SafetyTab {
  readonly id: string;
  readonly name: string;
  readonly View: ComponentType;
  /** Renders the tab's name with a status that matters while another tab is open. */
  readonly Label?: ComponentType<{ name: string }>;
}

export const SAFETY_TABS: readonly [SafetyTab, ...SafetyTab[]] = [
  { id: 'properties', name: 'Properties', View: PropertyList, Label: SafetyTabLabel },
  { id: 'history', name: 'History', View: DownloadedHistoryTab },
  { id: 'bugs', name: 'Bugs', View: BugList },
  { id: 'explore', name: 'Explore', View: DownloadedExploreTab },
];

const loadHistoryTab = () => import('./history/CallHistoryTab');
const loadExploreTab = () => import('../explore/ExploreTab');

/** Downloads a tab when it is first opened. */
function useTabDownload<Module>(load: () => Promise<Module>): Module | undefined {
  const safety = useSessionPart('safety');
  return useDownload(load, () => safety.setState({ tab: 'properties' }));
}

function DownloadedHistoryTab(): ReactNode {
  const code = useTabDownload(loadHistoryTab);
  return code && <code.CallHistoryTab />;
}

function DownloadedExploreTab(): ReactNode {
  const code = useTabDownload(loadExploreTab);
  return code && <code.ExploreTab />;
}
