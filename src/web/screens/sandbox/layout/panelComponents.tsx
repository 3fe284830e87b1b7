import type { ComponentType, ReactElement } from 'react';
import type { RenderPace } from '#engine/session/playback/renderScheduler';
import { ThrottledRender } from '../../../components/ThrottledRender.tsx';
import { useEmbeddedIn } from '../../../hooks/useEmbeddedIn.ts';
import { ClusterPanel } from '../../../panels/cluster/ClusterPanel.tsx';
import { KeyValuePanel } from '../../../panels/key-value/KeyValuePanel.tsx';
import { LogPanel } from '../../../panels/log/LogPanel.tsx';
import { TimelinePanel } from '../../../panels/timeline/TimelinePanel.tsx';
import type { PanelName } from '../../../services/layout.ts';

export const throttled = (pace: RenderPace, View: ComponentType) => () => (
  <ThrottledRender pace={pace}>
    <View />
  </ThrottledRender>
);

/**
 * The sandbox's *Cluster* panel. It includes the *Network* menu only in an embed, which lacks the
 * page header that normally has that menu.
 */
function SandboxCluster({ isBesideLog = false }: { readonly isBesideLog?: boolean }): ReactElement {
  return <ClusterPanel hasNetworkMenu={useEmbeddedIn() !== null} isMainPicture={isBesideLog} />;
}

export const ClusterBesideLog = throttled('close', () => <SandboxCluster isBesideLog />);

/**
 * The panels needed for the default sandbox view and for printing, each throttled to its own update
 * rate during fast playback.
 */
export const PANEL_COMPONENTS = {
  Cluster: throttled('close', SandboxCluster),
  Timeline: throttled('close', TimelinePanel),
  Log: throttled('log', LogPanel),
  'Key/value': throttled('legible', KeyValuePanel),
} satisfies Partial<Record<PanelName, ComponentType>>;
