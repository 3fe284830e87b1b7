import { vi } from 'vitest';
import { browserLayoutStorage } from '../page/browser';
import { fakeDrafts, fakeHistory } from '../page/browser.testkit';
import type { BrowserHistory, HistoryEntry } from '../page/url/navigation';
import { parseUrlOptions } from '../page/url/urlHash';
import { getFigureStep } from '../session/playlist/playlistPlayer';
import {
  browserHistory,
  browserPlaylistStorage,
  browserSessionStorage,
} from './browserSessionStorage';
import { openTestPage } from './createPageSession.testkit';

export type Tab = Awaited<ReturnType<typeof loadPage>>;

/** A page that uses the storage of happy-dom as it would a browser's. */
export function openTab(hash: string): Promise<Tab> {
  sessionStorage.clear();
  return loadPage(fakeHistory(hash), 'navigate');
}

export async function reload(tab: Tab): Promise<Tab> {
  await tab.rest();
  return loadPage(tab.history, 'reload');
}

/** Reloads a tab that another release left in this state. */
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

/** What a reload would show. The tab and the storage stay as they are. */
export async function previewReload(tab: Tab): Promise<ReturnType<Tab['shown']>> {
  await tab.rest();
  const stored = [localStorage, sessionStorage].map((one) => [one, Object.entries(one)] as const);
  const history = fakeHistory('');
  history.replace(tab.history.hash(), tab.history.entry() ?? { key: '', reopen: null });
  const shown = (await loadPage(history, 'reload')).shown();
  for (const [storage, entries] of stored) {
    storage.clear();
    for (const [key, value] of entries) storage.setItem(key, value);
  }
  showInAddressBar(tab.history.hash());
  return shown;
}

const showInAddressBar = (hash: string): void =>
  window.history.replaceState(null, '', location.pathname + hash);

async function loadPage(history: ReturnType<typeof fakeHistory>, type: string) {
  vi.spyOn(performance, 'getEntriesByType').mockReturnValue([{ type } as never]);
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
  const drafts = fakeDrafts(localStorage, sessionStorage);
  let hasChanged = false;
  const page = await openTestPage('', {
    link: parseUrlOptions(history.hash()),
    history: mirrored,
    drafts,
    lastSession: {
      ...browserSessionStorage,
      onIdle() {
        hasChanged = true;
      },
      onPageHide() {},
    },
    playlistStorage: browserPlaylistStorage,
    layoutStorage: browserLayoutStorage,
    prefersReducedMotion: () => true,
  });
  const { session, state } = page;
  return {
    ...page,
    history,
    /** Runs Back, Forward or a typed address, and waits until its place is shown. */
    navigate(go: () => void): Promise<void> {
      go();
      return new Promise((resolve) => {
        settle = resolve;
      });
    },
    /** Lets the delayed saves happen. */
    async rest(): Promise<void> {
      drafts.wait();
      if (hasChanged) await session.sharing.saveNow();
      hasChanged = false;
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
