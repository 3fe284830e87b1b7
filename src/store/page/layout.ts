import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Session } from '../session/session';
import type { SessionState } from '../session/state';
import { TRY_IT } from './firstView';

/** The regions of the page, in the order of the tabs on a phone. */
export const REGION_NAMES = [
  'Cluster',
  'Timeline',
  'Log',
  'Key/value',
  'Inspector',
  'Events',
  'Safety',
] as const;

export type RegionName = (typeof REGION_NAMES)[number];

/** A place on the screen: one region, or several that share it behind tabs. */
export type Place = readonly RegionName[];
/** Places under each other. */
export type Column = readonly Place[];

export const VIEWS = ['bench', 'stage', 'write'] as const;
export type View = (typeof VIEWS)[number];

/** What of the page is on the screen, and where: for a desk, for tabs, for whatever else shows regions. */
export interface Layout {
  /** The stage is for being told and for telling; on the bench, stories are written in a place of their own. */
  readonly view: View;
  /** Whether somebody chooses what to see, and where the choice begins; null else. */
  readonly choosing: Choosing | null;
  /** The columns that somebody asked for, from left to right; null for the usual ones. */
  readonly columns: readonly Column[] | null;
  /** What a person put away. */
  readonly hidden: readonly RegionName[];
  /** The one region that fills the page. */
  readonly full: RegionName | null;
  /** The regions asked for last, the latest first: where several share a place, the first of them is seen. */
  readonly front: readonly RegionName[];
}

/** Among all there is, or how to look at one's own. */
export type Choosing = 'all' | 'own';

export type LayoutStore = StoreApi<Layout>;

/** What of it is a person's own, and is remembered. */
export type KeptLayout = Pick<Layout, 'hidden' | 'front'>;

export const USUAL: Layout = {
  view: 'bench',
  choosing: null,
  columns: null,
  hidden: [],
  full: null,
  front: ['Cluster'],
};

export interface LayoutKeeper {
  load(): Partial<KeptLayout>;
  save(layout: KeptLayout): void;
  /** Where this tab stood when it was left. */
  loadView(): View | null;
  saveView(view: View): void;
}

/** What was kept, of whatever version; what makes no sense is left out. */
export function readKept(text: string | null): Partial<KeptLayout> {
  try {
    const { hidden, front } = JSON.parse(text ?? '{}') as Record<string, unknown>;
    return { hidden: regionsIn(hidden), front: [...regionsIn(front), ...USUAL.front] };
  } catch {
    return {};
  }
}

function regionsIn(list: unknown): readonly RegionName[] {
  return Array.isArray(list) ? REGION_NAMES.filter((name) => list.includes(name)) : [];
}

export function createLayout(first: Partial<Layout> = {}): LayoutStore {
  return createStore<Layout>(() => ({ ...USUAL, ...first }));
}

// ---- asking -------------------------------------------------------------------------------------------------------

/** How many places a screen has room for beside each other, and under each other. */
export interface Room {
  readonly across: number;
  readonly down: number;
}

export const PLENTY: Room = { across: Number.POSITIVE_INFINITY, down: Number.POSITIVE_INFINITY };

/** The places that have something to show, from left to right. With clerks about, events and safety share one. */
export function columnsOf(
  { columns, hidden }: Layout,
  hasClerks: boolean,
  room = PLENTY,
): readonly Column[] {
  const usual = hasClerks ? WITH_CLERKS : WITHOUT_CLERKS;
  const isSeen = (region: RegionName) =>
    !hidden.includes(region) && (hasClerks || region !== 'Key/value');
  const seen = (columns ?? usual)
    .map((column) =>
      column.map((place) => place.filter(isSeen)).filter((place) => place.length > 0),
    )
    .filter((column) => column.length > 0);
  return fitted(seen, room);
}

/**
 * What has no room for a place of its own shares one that there is, behind tabs: the last or, where that would hide the log,
 * the one under the cluster.
 */
function fitted(columns: readonly Column[], { across, down }: Room): readonly Column[] {
  const rest = columns.slice(across).flat(2);
  const [[cluster, below] = [], ...others] = columns.slice(0, across);
  if (rest.length > 0 && down === 2 && cluster && below && others.length > 0)
    return [[cluster, [...below, ...rest]], ...others];
  return columns.slice(0, across).map((column, i) => {
    const places = i === across - 1 && rest.length > 0 ? [...column, rest] : column;
    if (places.length <= down) return places;
    return [...places.slice(0, down - 1), inOrder(places.slice(down - 1).flat())];
  });
}

const inOrder = (regions: Place): Place => REGION_NAMES.filter((name) => regions.includes(name));

const WITHOUT_CLERKS: readonly Column[] = [
  [['Cluster'], ['Events']],
  [['Timeline'], ['Log']],
  [['Inspector'], ['Safety']],
];

const WITH_CLERKS: readonly Column[] = [
  [['Cluster'], ['Key/value']],
  [['Timeline'], ['Log']],
  [['Inspector'], ['Events', 'Safety']],
];

/** Which of these is seen where there is room for one. */
export function inFront({ front }: Layout, regions: readonly RegionName[]): RegionName | undefined {
  return front.find((region) => regions.includes(region)) ?? regions[0];
}

// ---- changing -----------------------------------------------------------------------------------------------------

/** Makes sure that a region is on the screen. */
export function bring(layout: LayoutStore, region: RegionName): void {
  layout.setState(({ view, full, hidden, front, columns }) => ({
    view: view === 'write' ? 'bench' : view,
    full: full && region,
    hidden: hidden.filter((other) => other !== region),
    front: [region, ...front.filter((other) => other !== region)],
    columns: columns?.flat(2).includes(region) ? columns : null,
  }));
}

/** The region in full size, or all of them again. */
export function enlarge(layout: LayoutStore, region: RegionName | null): void {
  layout.setState({ full: region });
}

/** Puts a region away, or shows it again; one always stays. */
export function setSeen(layout: LayoutStore, region: RegionName, seen: boolean): void {
  if (seen) bring(layout, region);
  else
    layout.setState(({ hidden, full }) => {
      const away = [...hidden, region];
      if (REGION_NAMES.every((name) => away.includes(name))) return {};
      return { hidden: away, full: full === region ? null : full };
    });
}

/** Who comes from the stage to try it finds few regions, and the others under *View*. */
const TRIED = ['cluster', 'timeline,log'] as const;

/**
 * A beat says what it is told with; where it says nothing, or the story is left, the usual regions are back. The page's
 * own stories are told like that on the stage alone: on the bench all of them can be tried.
 */
export function followStory(layout: LayoutStore, { store }: Pick<Session, 'store'>): void {
  store.subscribe((state, before) => {
    if (shownIn(state) !== shownIn(before))
      layout.setState({ columns: storyColumns(state), full: null });
  });
}

/** The columns that the current slide asks for; null for the usual ones. */
export function storyColumns(state: SessionState): readonly Column[] | null {
  const show = shownIn(state);
  return show && readColumns(show.join(';'));
}

function shownIn({ scenarioId, story }: SessionState): readonly string[] | null {
  if (scenarioId === TRY_IT) return TRIED;
  return scenarioId === null && story.stepping === 'beats' ? story.show : null;
}

// ---- links --------------------------------------------------------------------------------------------------------

/**
 * Reads `cluster;timeline,log`: columns from left to right, and what stands under each other in one. Names in small
 * letters; what is no region is left out. Null when nothing is left.
 */
export function readColumns(text: string): readonly Column[] | null {
  const known = new Set<RegionName>();
  const columns = text
    .split(';')
    .map((column) =>
      column.split(',').flatMap((word): Place[] => {
        const region = regionNamed(word);
        if (!region || known.has(region)) return [];
        known.add(region);
        return [[region]];
      }),
    )
    .filter((column) => column.length > 0);
  return columns.length > 0 ? columns : null;
}

/** "key/value" or "keyvalue", in any letter case. */
export function regionNamed(word: string): RegionName | undefined {
  const plain = (text: string) => text.toLowerCase().replace(/[^a-z]/g, '');
  return REGION_NAMES.find((name) => plain(name) === plain(word));
}
