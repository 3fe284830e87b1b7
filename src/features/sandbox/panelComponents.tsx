import type { ComponentType } from 'react';
import { ThrottledRender } from '../../page/components/ThrottledRender';
import type { PanelName } from '../../page/layout';
import type { RenderPace } from '../../session/renderScheduler';
import { ClusterPanel } from '../cluster/ClusterPanel';
import { EventsPanel } from '../events/EventsPanel';
import { InspectorPanel } from '../inspector/InspectorPanel';
import { KeyValuePanel } from '../key-value/KeyValuePanel';
import { LogPanel } from '../log/LogPanel';
import { SafetyPanel } from '../safety/SafetyPanel';
import { TimelinePanel } from '../timeline/TimelinePanel';

const throttled = (pace: RenderPace, View: ComponentType) => () => (
  <ThrottledRender pace={pace}>
    <View />
  </ThrottledRender>
);

/** Each panel's component, with its update rate during fast playback. */
export const PANEL_COMPONENTS: Readonly<Record<PanelName, ComponentType>> = {
  Cluster: throttled('close', ClusterPanel),
  Timeline: throttled('close', TimelinePanel),
  Log: throttled('close', LogPanel),
  'Key/value': throttled('legible', KeyValuePanel),
  Inspector: throttled('legible', InspectorPanel),
  Events: throttled('legible', EventsPanel),
  Safety: throttled('legible', SafetyPanel),
};
