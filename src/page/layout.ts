import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Session } from '../session/session';
import type { SessionState } from '../session/state/state';
import type { PracticeLink } from './url/practiceLink';

export const PANEL_NAMES = [
  'Cluster',
  'Timeline',
  'Log',
  'State machines',
  'Key/value',
  'Inspector',
  'Events',
  'Safety',
] as const;

export type PanelName = (typeof PANEL_NAMES)[number];

/** The panels that the sandbox shows only with Details open. */
export const DETAIL_PANELS: readonly PanelName[] = ['Inspector', 'Events', 'Safety'];

/** One panel, or several that share a cell as tabs. */
export type PanelGroup = readonly PanelName[];
/** Top to bottom. */
export type PanelColumn = readonly PanelGroup[];

export const PAGE_VIEWS = [
  'sandbox',
  'bench',
  'stage',
  'write',
  'check',
  'home',
  'practice',
] as const;
export type PageView = (typeof PAGE_VIEWS)[number];

/** Only the plain sandbox and the presentation leave out the detailed panels. */
export const hasDetails = ({ view }: PageLayout): boolean => view !== 'sandbox' && view !== 'stage';

/** Which panels are shown, and where. */
export interface PageLayout {
  /** 'stage' is the presentation, 'bench' the sandbox with Details open and 'write' the editor. */
  readonly view: PageView;
  /** The view that closing the editor returns to. */
  readonly viewBehindEditor: PageView;
  /** Where the scenario library opens; null if it is closed. */
  readonly libraryMode: LibraryMode | null;
  /** Explicitly requested columns, left to right; null for the default. */
  readonly columns: readonly PanelColumn[] | null;
  /** Panels that the user has hidden. */
  readonly hidden: readonly PanelName[];
  /** The user has folded the statecharts of a tall window into the strip. */
  readonly areChartsFolded: boolean;
  /** The maximized panel. */
  readonly full: PanelName | null;
  /**
   * Most recently requested first. Of the panels in a group, the earliest in this list is shown.
   */
  readonly front: readonly PanelName[];
  /**
   * The side panel shows one of its panels at a time, at full height. A link to the 'bench' view
   * shows them together instead, because browser scripts expect to find them.
   */
  readonly hasSideTabs: boolean;
  /** Set in an iframe: 'deck' once a slide deck has sent a command, and 'page' until then. */
  readonly embeddedIn: 'page' | 'deck' | null;
  readonly practice: PracticeLink;
}

/** Search opens at its top, at the current lesson, or at the scenarios outside the course. */
export type LibraryMode = 'all' | 'course' | 'library';

export type LayoutStore = StoreApi<PageLayout>;

export type SavedLayout = Pick<PageLayout, 'hidden' | 'front' | 'areChartsFolded'>;

export const DEFAULT_LAYOUT: PageLayout = {
  view: 'bench',
  viewBehindEditor: 'sandbox',
  libraryMode: null,
  columns: null,
  hidden: [],
  areChartsFolded: false,
  full: null,
  front: ['Cluster'],
  hasSideTabs: false,
  embeddedIn: null,
  practice: { problem: null, table: null },
};

export interface LayoutStorage {
  load(): Partial<SavedLayout>;
  save(layout: SavedLayout): void;
  /** The view that this tab last showed. */
  loadView(): PageView | null;
  saveView(view: PageView): void;
}

/** Accepts any version and ignores invalid parts. */
export function parseSavedLayout(text: string | null): Partial<SavedLayout> {
  try {
    const { hidden, front, areChartsFolded } = JSON.parse(text ?? '{}') as Record<string, unknown>;
    return {
      hidden: panelsIn(hidden),
      front: [...panelsIn(front), ...DEFAULT_LAYOUT.front],
      ...(areChartsFolded === true && { areChartsFolded }),
    };
  } catch {
    return {};
  }
}

function panelsIn(list: unknown): readonly PanelName[] {
  return Array.isArray(list) ? PANEL_NAMES.filter((name) => list.includes(name)) : [];
}

export function createLayoutStore(first: Partial<PageLayout> = {}): LayoutStore {
  return createStore<PageLayout>(() => ({ ...DEFAULT_LAYOUT, ...first }));
}

/** The panels of the sandbox, unless one is maximized. Some of them may share a place as tabs. */
export function getShownPanels(
  { view, columns, hidden }: Pick<PageLayout, 'view' | 'columns' | 'hidden'>,
  hasClerks: boolean,
): readonly PanelName[] {
  const offered = (
    columns?.flat(2) ??
    PANEL_NAMES.filter((panel) => view !== 'sandbox' || !DETAIL_PANELS.includes(panel))
  ).filter((panel) => hasClerks || panel !== 'Key/value');
  const shown = offered.filter((panel) => !hidden.includes(panel));
  return shown.length > 0 ? shown : [offered[0] ?? 'Cluster'];
}

/**
 * Whether the sandbox is one picture with controls around it. Otherwise it consists of panels: with
 * Details open, and where a link, a slide or the user has chosen among them.
 */
export function showsOnePicture({ view, columns, full, hidden }: PageLayout): boolean {
  const isArranged = columns !== null || full !== null;
  const hasBothDiagrams = !hidden.includes('Timeline') && !hidden.includes('Log');
  return view === 'sandbox' && !isArranged && hasBothDiagrams;
}

/**
 * Whether the dock sends the requests, and not the Key/value panel. Details leaves them in the dock,
 * but a link to the 'bench' view has the panel, because browser scripts expect it.
 */
export function hasRequestsInDock(layout: PageLayout): boolean {
  const isOpenedDetails = layout.view === 'bench' && layout.hasSideTabs;
  const withoutDetails: PageLayout = isOpenedDetails ? { ...layout, view: 'sandbox' } : layout;
  return showsOnePicture(withoutDetails) && !layout.hidden.includes('Key/value');
}

/** The panel to show when only one of these fits. */
export function getFrontPanel(
  { front }: PageLayout,
  panels: readonly PanelName[],
): PanelName | undefined {
  return front.find((panel) => panels.includes(panel)) ?? panels[0];
}

export function showPanel(layout: LayoutStore, panel: PanelName): void {
  layout.setState(({ view, full, hidden, front, columns, hasSideTabs }) => ({
    hasSideTabs: hasSideTabs || view === 'sandbox',
    view:
      view === 'write' || (view === 'sandbox' && DETAIL_PANELS.includes(panel)) ? 'bench' : view,
    full: full && panel,
    hidden: hidden.filter((other) => other !== panel),
    front: [panel, ...front.filter((other) => other !== panel)],
    columns: columns?.flat(2).includes(panel) ? columns : null,
  }));
}

/** Opens the editor on the current run. */
export function openEditor(layout: LayoutStore): void {
  layout.setState(({ view }) => ({
    view: 'write',
    viewBehindEditor: view === 'stage' || view === 'bench' ? view : 'sandbox',
    full: null,
  }));
}

/** Null restores all panels. */
export function setMaximizedPanel(layout: LayoutStore, panel: PanelName | null): void {
  layout.setState({ full: panel });
}

/** At least one panel always stays visible. */
export function setPanelVisible(layout: LayoutStore, panel: PanelName, visible: boolean): void {
  if (visible) showPanel(layout, panel);
  else
    layout.setState(({ hidden, full }) => {
      const away = [...hidden, panel];
      if (PANEL_NAMES.every((name) => away.includes(name))) return {};
      return { hidden: away, full: full === panel ? null : full };
    });
}

/** Replaces the arrangement that a link or a slide asked for. */
export function setDetailsOpen(layout: LayoutStore, isOpen: boolean): void {
  layout.setState(({ hidden }) => ({
    view: isOpen ? 'bench' : 'sandbox',
    hasSideTabs: true,
    columns: null,
    full: null,
    hidden:
      isOpen && DETAIL_PANELS.every((panel) => hidden.includes(panel))
        ? hidden.filter((panel) => !DETAIL_PANELS.includes(panel))
        : hidden,
  }));
}

/**
 * Shows the panels that the current slide asks for, and the default ones if it asks for none or the
 * lesson is left. Bundled lessons are exempt: in the sandbox they always show all panels.
 */
export function syncLayoutWithLesson(layout: LayoutStore, { store }: Pick<Session, 'store'>): void {
  store.subscribe((state, before) => {
    if (shownIn(state) !== shownIn(before))
      layout.setState({ columns: lessonColumns(state), full: null });
  });
}

/** The columns that the current slide asks for; null for the usual ones. */
export function lessonColumns(state: SessionState): readonly PanelColumn[] | null {
  const show = shownIn(state);
  return show && parsePanelColumns(show.join(';'));
}

function shownIn({ scenarioId, lesson }: SessionState): readonly string[] | null {
  return scenarioId === null && lesson.stepping === 'beats' ? lesson.show : null;
}

/**
 * Parses `cluster;timeline,log`: semicolons separate columns, commas the panels within one. Unknown
 * names are ignored. Returns null if nothing is left.
 */
export function parsePanelColumns(text: string): readonly PanelColumn[] | null {
  const known = new Set<PanelName>();
  const columns = text
    .split(';')
    .map((column) =>
      column.split(',').flatMap((word): PanelGroup[] => {
        const panel = parsePanelName(word);
        if (!panel || known.has(panel)) return [];
        known.add(panel);
        return [[panel]];
      }),
    )
    .filter((column) => column.length > 0);
  return columns.length > 0 ? columns : null;
}

/** Accepts "key/value" or "keyvalue", in any case. */
export function parsePanelName(word: string): PanelName | undefined {
  const plain = (text: string) => text.toLowerCase().replace(/[^a-z]/g, '');
  return PANEL_NAMES.find((name) => plain(name) === plain(word));
}
