import type { ComponentType } from 'react';
import type { PanelName } from '../../../page/layout';
import { EventsPanel } from '../../../panels/events/EventsPanel';
import { InspectorPanel } from '../../../panels/inspector/InspectorPanel';
import { SafetyPanel } from '../../../panels/safety/SafetyPanel';
import { StateMachinesPanel } from '../../../panels/state-machines/StateMachinesPanel';
import { PANEL_COMPONENTS, throttled } from './panelComponents';

/** Adds the panels that are downloaded only with Details. */
export const ALL_PANELS: Readonly<Record<PanelName, ComponentType>> = {
  ...PANEL_COMPONENTS,
  'State machines': throttled('legible', StateMachinesPanel),
  Inspector: throttled('legible', InspectorPanel),
  Events: throttled('legible', EventsPanel),
  Safety: throttled('legible', SafetyPanel),
};
