/** The layout with Details, which has the inspector, the events, the checks and the dividers. */
export const loadPanelLayout = () => import('./layout/PanelLayout');
