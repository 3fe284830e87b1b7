import type { ClusterSettings } from '../../scenario/format';
import {
  captureLocation,
  type PageLocation,
  type PageStores,
  restoreLocation,
} from './pageLocation';
import { getPracticeUrlOptions } from './practiceLink';
import { parseUrlOptions, type UrlOptions } from './urlHash';
import {
  createHash,
  getDisplayUrlOptions,
  getScenarioUrlOptions,
  hasContentOption,
  setHashView,
  showsRun,
} from './urlOptions';

/** The state stored with a browser history entry. */
export interface HistoryEntry {
  readonly key: string;
  /**
   * A URL that reopens the entry's content if its own URL names none; null if there is no such URL.
   */
  readonly reopen: string | null;
}

export interface BrowserHistory {
  hash(): string;
  /** Null for a URL that was just entered. */
  entry(): HistoryEntry | null;
  newKey(): string;
  push(hash: string, entry: HistoryEntry): void;
  replace(hash: string, entry: HistoryEntry): void;
  /** Calls back on Back, on Forward, and when a link is entered in this tab. */
  onNavigate(callback: () => void): void;
}

interface NavigationOptions {
  readonly page: PageStores;
  readonly history: BrowserHistory;
  follow(link: UrlOptions): Promise<void>;
  /** The cluster of a built-in scenario as shipped, if it has been loaded. */
  originalCluster(id: string): ClusterSettings | undefined;
}

/**
 * Keeps the URL in sync with the open content, and makes Back and Forward restore the page state.
 */
export interface Navigation {
  /** Runs the callback that opens the page's initial URL. */
  start(open: () => Promise<void>): Promise<void>;
  /** Runs `open`, which must change the run or the screen before it returns, and adds a history entry. */
  visit<T>(open: () => T): T;
  /** Returns to the previous view, and to the previous run if that changed with it. */
  undoViewChange(): Promise<void>;
  /** Calls back when the page has come to show its content at another URL. */
  onArrive(listener: () => void): void;
}

export function createNavigation(options: NavigationOptions): Navigation {
  const { page, history, follow, originalCluster } = options;
  const { session, layout, order, drafts } = page;
  /** The page state of each history entry. Only the URLs survive a reload. */
  const places = new Map<string, PageLocation>();
  let key = history.entry()?.key ?? history.newKey();
  /** False while the screen does not yet show the current entry. */
  let isSettled = false;
  let arrivals = Promise.resolve();
  let lastLeft: PageLocation | undefined;
  let undoViewChange = async () => {};
  let onArrive = () => {};
  /** The links that entries were opened with, once their runs have been changed. */
  const sharedLinks = new Map<string, string>();

  /** Empty for content that has no URL: a file, a new run, an edited playlist. */
  function contentOptions(): readonly string[] {
    const { scenario, scenarioId } = session.store.getState();
    const { view, practice } = layout.getState();
    if (view === 'practice') return getPracticeUrlOptions(practice);
    if (!showsRun(view)) return [];
    const { openId } = drafts.store.getState();
    if (openId !== null) return [`draft=${openId}`];
    const playlist = order.getState();
    if (scenarioId === null || (playlist && !playlist.lesson)) return [];
    return getScenarioUrlOptions(scenarioId, scenario.cluster, originalCluster(scenarioId));
  }

  function address(): string {
    const { theme } = session.store.getState().preferences;
    const display = getDisplayUrlOptions(history.hash(), layout.getState(), theme);
    return createHash(layout.getState().view, [...contentOptions(), ...display]);
  }

  const entry = (): HistoryEntry => ({
    key,
    reopen:
      contentOptions().length > 0 || !showsRun(layout.getState().view)
        ? address()
        : (sharedLinks.get(key) ?? null),
  });

  function replace(hash: string): void {
    if (isSettled) history.replace(hash, entry());
  }

  function followDraft(): void {
    if (parseUrlOptions(history.hash()).draft !== drafts.store.getState().openId)
      replace(address());
  }

  function leave(): void {
    if (isSettled) {
      lastLeft = captureLocation(page);
      places.set(key, lastLeft);
    }
    isSettled = false;
  }

  /** Arrivals run in turn, so that a slow one cannot overwrite a later one. */
  function openLocation(open: () => Promise<void>): Promise<void> {
    const target = key;
    const arrival = arrivals.then(async () => {
      if (key !== target) return;
      try {
        await open();
      } finally {
        if (key === target) {
          isSettled = true;
          // Practice picks a problem if its link names none.
          replace(layout.getState().view === 'practice' ? address() : history.hash());
          onArrive();
        }
      }
    });
    arrivals = arrival.catch(() => {});
    return arrival;
  }

  async function reopen(known: HistoryEntry | null): Promise<void> {
    const place = places.get(key);
    const link = parseUrlOptions(history.hash());
    if (place) await restoreLocation(page, place);
    else if (!known || hasContentOption(link)) await follow(link);
    else if (known.reopen !== null) await follow(parseUrlOptions(known.reopen));
    else
      session.notices.showToast('The file or run that was open here did not survive the reload.');
  }

  async function returnTo(place: PageLocation): Promise<void> {
    isSettled = false;
    await openLocation(() => restoreLocation(page, place));
    replace(address());
  }

  history.onNavigate(() => {
    const known = history.entry();
    if (known?.key === key) return;
    // Stops a long replay that the next arrival would have to wait for.
    if (!isSettled) session.playback.pause();
    leave();
    key = known?.key ?? history.newKey();
    if (!known) history.replace(history.hash(), { key, reopen: null });
    void openLocation(() => reopen(known));
  });

  layout.subscribe(({ view }, before) => {
    if (view === before.view) return;
    const place = isSettled ? undefined : lastLeft;
    undoViewChange = async () => (place ? returnTo(place) : layout.setState({ view: before.view }));
    // A URL without a hash is left unchanged, because people bookmark it for the page itself.
    replace(history.hash() && setHashView(history.hash(), view));
  });
  layout.subscribe((now, before) => now.practice !== before.practice && replace(address()));
  order.subscribe((now, before) => now?.file !== before?.file && replace(address()));
  session.store.subscribe(({ scenarioId }, before) => {
    // The URL follows a lesson from one of its scenarios to the next.
    if (scenarioId !== before.scenarioId && order.getState()?.lesson)
      replace(history.hash() && address());
  });
  session.store.subscribe(({ scenario, undoable }, before) => {
    const isChanged = undoable > before.undoable || scenario !== before.scenario;
    if (!isChanged || !isSettled || parseUrlOptions(history.hash()).run === null) return;
    // Whoever copied the URL now would send the run as it was.
    sharedLinks.set(key, history.hash());
    replace(address());
    onArrive();
  });
  drafts.store.subscribe(({ openId }, before) => {
    if (openId !== null || before.openId !== null) followDraft();
  });

  return {
    start: openLocation,
    undoViewChange: () => undoViewChange(),
    onArrive(listener) {
      onArrive = listener;
    },
    visit(open) {
      const wasSettled = isSettled;
      const before = wasSettled ? entry().reopen : null;
      leave();
      try {
        const opened = open();
        isSettled = true;
        // Restarting what is open needs no entry of its own.
        if (before === address()) replace(before);
        else {
          key = history.newKey();
          history.push(address(), entry());
        }
        onArrive();
        return opened;
      } catch (error) {
        isSettled = wasSettled;
        throw error;
      }
    },
  };
}
