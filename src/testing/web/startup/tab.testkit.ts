import { expect, onTestFinished, vi } from 'vitest';
import { getFigureStep } from '#engine/session/lesson/playlistPlayer';
import { browserLayoutStorage } from '../../../web/services/browser.ts';
import {
  eraseEverything,
  leaveIfErased,
  watchErasure,
  watchedPage,
} from '../../../web/services/erasure.ts';
import type { PageOptions } from '../../../web/services/pageSession.ts';
import type { BrowserHistory, HistoryEntry } from '../../../web/services/url/navigation.ts';
import { createPrivateHistory } from '../../../web/services/url/privateHistory.ts';
import { parseUrlOptions } from '../../../web/services/url/urlHash.ts';
import {
  browserHistory,
  browserPlaylistStorage,
  browserTabState,
} from '../../../web/startup/browserTabState.ts';
import { fakeHistory, fakeSaving } from '../services/browser.testkit.ts';
import { openTestPage } from './createPageSession.testkit.ts';

const SOON = { interval: 1, timeout: 10_000 };

export type Tab = Awaited<ReturnType<typeof loadPage>>;

/**
 * Opens the page at a URL hash in a new simulated tab, which uses happy-dom's storage as it would a
 * browser's.
 */
export function openTab(hash: string): Promise<Tab> {
  sessionStorage.clear();
  return loadPage(fakeHistory(hash), 'navigate');
}

/**
 * Opens another simulated tab, with its own session storage. A test may use only the tab that was
 * opened or focused last.
 */
export function openOtherTab(hash: string): Promise<Tab> {
  vi.stubGlobal('sessionStorage', new Storage());
  return openTab(hash);
}

/**
 * Makes local storage almost full, so that it accepts only `room` more characters. The limit lasts
 * until the test ends or calls the returned function.
 */
export function fillStorage(room = 0): () => void {
  const measure = (): number => Object.entries(localStorage).flat().join('').length;
  const [quota, write] = [measure() + room, localStorage.setItem.bind(localStorage)];
  const refusal = vi.spyOn(localStorage, 'setItem').mockImplementation((key, value) => {
    const before = localStorage.getItem(key)?.length ?? -key.length;
    if (measure() - before + value.length > quota) throw new Error('QuotaExceededError');
    write(key, value);
  });
  const free = (): void => refusal.mockRestore();
  onTestFinished(free);
  return free;
}

export async function reload(tab: Tab): Promise<Tab> {
  tab.focus();
  await tab.rest();
  tab.close();
  return loadPage(tab.history, 'reload');
}

/**
 * Delivers a tab's pending storage events, and returns the tab. If another tab has used *Erase
 * everything*, the tab reloads, and this returns its new page.
 */
export async function deliverEvents(tab: Tab): Promise<Tab> {
  tab.focus();
  leaveIfErased();
  if (tab.hasLeft()) return loadPage(tab.history, 'reload');
  tab.saving.notify();
  return tab;
}

/** Uses *Erase everything* in a tab, and returns the page that the tab loads afterwards. */
export function erase(tab: Tab): Promise<Tab> {
  tab.focus();
  eraseEverything();
  return deliverEvents(tab);
}

/**
 * Reloads a tab as if on a slow device: its saved run keeps replaying until the test calls
 * `finishReplay`.
 */
export async function reloadSlowly(tab: Tab): Promise<Tab> {
  await tab.rest();
  tab.close();
  return loadPage(tab.history, 'reload', true);
}

/**
 * Reloads a tab before its delayed saves have run, so that only what was saved immediately is kept.
 */
export async function reloadAtOnce(tab: Tab): Promise<Tab> {
  await new Promise(setImmediate);
  tab.close();
  return loadPage(tab.history, 'reload');
}

/**
 * Loads a tab from the URL, the history state and the storage that another release of the app left
 * behind.
 */
export function reopenTab(left: {
  hash: string;
  historyState: HistoryEntry;
  localStorage: Record<string, string>;
  sessionStorage: Record<string, string>;
}): Promise<Tab> {
  for (const name of ['localStorage', 'sessionStorage'] as const)
    for (const [key, value] of Object.entries(left[name])) window[name].setItem(key, value);
  const history = fakeHistory('');
  history.replace(left.hash, left.historyState);
  return loadPage(history, 'reload');
}

/** Returns what the tab would show after a reload. The tab and the storage stay as they are. */
export async function previewReload(tab: Tab): Promise<ReturnType<Tab['shown']>> {
  await tab.rest();
  const stored = [localStorage, sessionStorage].map((one) => [one, Object.entries(one)] as const);
  const history = fakeHistory('');
  history.replace(tab.history.hash(), tab.history.entry() ?? { key: '', reopen: null });
  const preview = await loadPage(history, 'reload');
  preview.close();
  for (const [storage, entries] of stored) {
    storage.clear();
    for (const [key, value] of entries) storage.setItem(key, value);
  }
  showInAddressBar(tab.history.hash());
  return preview.shown();
}

const showInAddressBar = (hash: string): void =>
  window.history.replaceState(null, '', location.pathname + hash);

async function loadPage(history: ReturnType<typeof fakeHistory>, type: string, startsSlow = false) {
  vi.spyOn(performance, 'getEntriesByType').mockReturnValue([{ type } as never]);
  let hasLeft = false;
  const showHome = (): void => history.replace('#view=home', null as never);
  function goHome(): void {
    hasLeft = true;
    close();
    showHome();
  }
  if (watchErasure(goHome) && history.entry() !== null) showHome();
  const watched = { ...watchedPage };
  onTestFinished(() => void watchErasure(() => {}));
  showInAddressBar(history.hash());
  let settle = (): void => {};
  const mirrored: BrowserHistory = {
    ...history,
    push(hash, entry) {
      history.push(hash, entry);
      showInAddressBar(hash);
    },
    replace(hash, entry) {
      history.replace(hash, entry);
      browserHistory.replace(hash, entry);
      settle();
    },
    onNavigate: (callback) =>
      history.onNavigate(() => {
        showInAddressBar(history.hash());
        callback();
      }),
  };
  const privateHistory = createPrivateHistory(mirrored);
  const ownStorage = sessionStorage;
  /**
   * Whether this page is still open. A closed page must not finish its saves, because they would
   * land in the next page's storage.
   */
  let isOpen = true;
  const close = (): void => {
    isOpen = false;
  };
  onTestFinished(close);
  const untilClosed = (storage: Storage): Storage => ({
    get length() {
      return storage.length;
    },
    key: (i) => storage.key(i),
    getItem: (key) => storage.getItem(key),
    setItem: (key, text) => isOpen && storage.setItem(key, text),
    removeItem: (key) => isOpen && storage.removeItem(key),
    clear() {},
  });
  const saving = fakeSaving(untilClosed(localStorage), untilClosed(ownStorage));
  let isSlow = startsSlow;
  let time = 0;
  function now(): number {
    if (isSlow) time += 100;
    return time;
  }
  const outside: Partial<PageOptions> = {
    link: parseUrlOptions(history.hash()),
    history: privateHistory,
    saving,
    tabState: {
      ...browserTabState,
      save: (...session) => (isOpen ? browserTabState.save(...session) : 'device'),
      onIdle() {},
      onPageHide() {},
    },
    playlistStorage: browserPlaylistStorage,
    layoutStorage: browserLayoutStorage,
    prefersReducedMotion: () => true,
  };
  const page = await openTestPage('', outside, now);
  const { session, state } = page;
  return {
    ...page,
    history,
    saving,
    close,
    ownStorage,
    /** Returns the data that the page stores for its current entry in the browser's history. */
    readEntry: privateHistory.entry,
    /** Whether *Erase everything* has sent the tab to the home screen, which closes this page. */
    hasLeft: () => hasLeft,
    focus(): void {
      Object.assign(watchedPage, watched);
      vi.stubGlobal('sessionStorage', ownStorage);
      showInAddressBar(history.hash());
    },
    /**
     * Calls `go`, which presses Back or Forward or enters an address, and waits until the page
     * shows the destination.
     */
    navigate(go: () => void): Promise<void> {
      go();
      return new Promise((resolve) => {
        settle = resolve;
      });
    },
    /**
     * Lets the pending replays of saved runs finish, and waits one task for the steps that follow
     * them.
     */
    async finishReplay(): Promise<void> {
      isSlow = false;
      page.frames(1);
      await new Promise(setImmediate);
    },
    /**
     * Waits until the tab's saved state has the current address. It does not wait if the tab has
     * saved nothing.
     */
    async whenSavedHere(): Promise<void> {
      const getAddress = () => sessionStorage.getItem('paxoscope.session.address');
      await vi.waitFor(() => expect([history.hash(), null]).toContain(getAddress()), SOON);
    },
    /** Runs the tab's delayed saves now. */
    async rest(): Promise<void> {
      saving.asksOnClosing();
    },
    shown() {
      const { view } = session.layout.getState();
      if (view === 'home') return { view };
      const deck = session.order.getState();
      const { snapshot, eventIndex, lesson } = state();
      const draft = session.drafts.store.getState().openId;
      const slide = deck ? [deck.title, deck.at, getFigureStep(deck)] : draft ? null : lesson.slide;
      const down = snapshot.world.nodes.map(({ status }) => status);
      return { view, draft, slide, eventIndex, down };
    },
  };
}
