import type { Size } from '../../../lib/geometry';
import {
  DETAIL_PANELS,
  type PanelColumn,
  type PanelGroup,
  type PanelName,
} from '../../../page/layout';

/** A place for one panel, or for several behind tabs. */
export interface PanelPane {
  /** Names the pane on its divider and in the saved sizes. It is also a DOM id, so it has no spaces. */
  readonly id: string;
  /** Relative to its siblings, until the user moves a divider. */
  readonly size: number;
  readonly panels: PanelGroup;
  /** Its panels are the timeline and the log as one picture, and not tabs. */
  readonly isJoined?: boolean;
  /** In pixels, along its parent's direction. */
  readonly minSize?: number;
}

/** Panes in a row or a column. The sizes that the user chooses are saved under `storageKey`. */
export interface SplitPane {
  readonly id: string;
  readonly size: number;
  readonly storageKey: string;
  readonly orientation: 'horizontal' | 'vertical';
  readonly panes: readonly Pane[];
  readonly minSize?: number;
}

export type Pane = PanelPane | SplitPane;

/**
 * The room for panels. 'medium' lacks the width for three panels beside Details, 'low' the height for
 * two rows, and 'narrow' the width for any fixed arrangement.
 */
export type ScreenShape = 'wide' | 'medium' | 'low' | 'narrow';

/** The share of the width that Details has, in percent. */
export const DEFAULT_DETAILS_WIDTH = 28;

/** What the arrangement has to fit into. */
export interface Room {
  readonly shape: Exclude<ScreenShape, 'narrow'>;
  readonly detailsWidth: number;
  /** The least size of the joined timeline and log; null if they are stacked instead. */
  readonly picture: Size | null;
}

const pane = (id: string, size: number, ...panels: PanelName[]): PanelPane => ({
  id,
  size,
  panels,
});

const split =
  (orientation: SplitPane['orientation']) =>
  (id: string, size: number, storageKey: string, panes: readonly Pane[]): SplitPane => ({
    id,
    size,
    storageKey,
    orientation,
    panes,
  });

const PICTURE: readonly PanelName[] = ['Timeline', 'Log'];

const row = split('horizontal');
const column = split('vertical');

/** Where the shown panels go. The others take no room. */
export function arrangePanels(
  shown: readonly PanelName[],
  hasSideTabs: boolean,
  { shape, detailsWidth, picture }: Room,
): SplitPane {
  const hasDetails = DETAIL_PANELS.some((panel) => shown.includes(panel));
  if (shape === 'low')
    return keepShown(
      row('all', 100, 'low', [
        pane('cluster', 44, 'Cluster'),
        column('others', 56, 'low:rows', [
          pane('diagrams', 60, 'Log', 'Timeline', 'State machines', ...DETAIL_PANELS),
          pane('client', 40, 'Key/value'),
        ]),
      ]),
      shown,
    );
  const client = pane('client', 19, 'Key/value');
  const machines = pane('machines', 31, 'State machines');
  const sharesLog = shape === 'medium' && hasDetails;
  const pictured = PICTURE.filter((panel) => shown.includes(panel));
  const diagrams: SplitPane = picture
    ? {
        ...column('diagrams', 100 - detailsWidth, 'picture:rows', [
          {
            ...pane('top', 58, ...PICTURE),
            isJoined: pictured.length > 1,
            minSize: picture.height,
          },
          row('bottom', 42, 'below', [client, pane('cluster', 50, 'Cluster'), machines]),
        ]),
        minSize: picture.width,
      }
    : row('diagrams', 100 - detailsWidth, 'stacked', [
        column('picture', 49, 'stacked:picture', [
          pane('timeline', 52, 'Timeline'),
          sharesLog ? pane('log', 48, 'Log', 'State machines') : pane('log', 48, 'Log'),
        ]),
        column('others', 51, 'stacked:others', [
          pane('cluster', 56, 'Cluster'),
          row('bottom', 44, 'stacked:bottom', sharesLog ? [client] : [client, machines]),
        ]),
      ]);
  const inspector = pane('inspector', 45, 'Inspector');
  const side = hasSideTabs
    ? [pane('tabs', 100, ...DETAIL_PANELS)]
    : shown.includes('Key/value')
      ? [inspector, pane('events', 55, 'Events', 'Safety')]
      : [inspector, pane('events', 34, 'Events'), pane('safety', 38, 'Safety')];
  return keepShown(
    row('all', 100, 'details', [
      diagrams,
      column('details', detailsWidth, `side:${side.length}`, side),
    ]),
    shown,
  );
}

/** The columns that a link or a slide asks for. */
export function arrangeColumns(
  columns: readonly PanelColumn[],
  shown: readonly PanelName[],
): SplitPane {
  const panes = columns.map((groups) => {
    const id = toId(groups.flat());
    const rows = groups.map((panels) => pane(toId(panels), 1, ...panels));
    return column(`column-${id}`, 1, `column:${id}`, rows);
  });
  const arranged = keepShown(row('all', 100, `columns:${columns.join(';')}`, panes), shown);
  return arranged.panes.length > 0 ? arranged : { ...arranged, panes: [pane('only', 1, ...shown)] };
}

const toId = (panels: PanelGroup): string => panels.join('-').replaceAll(' ', '-');

/** A scrolling list starts with Details, which the user asked for, and then the main picture. */
export function listPanels(shown: readonly PanelName[]): readonly PanelPane[] {
  const order: readonly PanelName[] = [...PICTURE, 'Key/value', 'Cluster', 'State machines'];
  const panes = [pane('details', 1, ...DETAIL_PANELS), ...order.map((one) => pane(one, 1, one))];
  return panes.map((one) => keepShownTabs(one, shown)).filter(({ panels }) => panels.length > 0);
}

function keepShownTabs(place: PanelPane, shown: readonly PanelName[]): PanelPane {
  return { ...place, panels: place.panels.filter((panel) => shown.includes(panel)) };
}

function keepShown(parent: SplitPane, shown: readonly PanelName[]): SplitPane {
  const panes = parent.panes
    .map((child) => ('panes' in child ? keepShown(child, shown) : keepShownTabs(child, shown)))
    .filter((child) => ('panes' in child ? child.panes : child.panels).length > 0);
  return { ...parent, panes };
}
