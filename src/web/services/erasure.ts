/*
 * Erase everything empties local storage, and leaves a new token in it. Each page remembers the token
 * with which it started, and so does each tab's session storage. Whatever finds another token is from
 * before the erasure: it writes nothing more, discards what it holds and goes to Home.
 */

import { createSafeStorage, type SafeStorage } from './safeStorage.ts';

/** The token begins with the time of the erasure. There is none until the first erasure. */
const TOKEN_KEY = 'erased';

/** How long a write may take to reach another tab on a busy machine. */
const MAX_DELAY_MS = 10_000;

const device = createSafeStorage(() => localStorage);
const tab = createSafeStorage(() => sessionStorage);

interface WatchedPage {
  /** The token with which the page started. */
  token: string | null;
  /** What the page last wrote to each key of local storage, and when. */
  writes: Map<string, { readonly text: string | null; readonly time: number }>;
  /** This page has erased everything itself, which holds even if the browser has refused the token. */
  hasErased: boolean;
  goHome(): void;
}

export const watchedPage: WatchedPage = {
  token: null,
  writes: new Map(),
  hasErased: false,
  goHome() {},
};

/** Whether Erase everything has ever been used in this browser. */
export const wasEverErased = (): boolean => device.read(TOKEN_KEY) !== null;

/** Whether everything has been erased since this page started. */
export const isPageErased = (): boolean =>
  watchedPage.hasErased || (wasEverErased() && device.read(TOKEN_KEY) !== watchedPage.token);

/** Remembers a write to local storage, so that it can be taken back if it has crossed an erasure. */
export function noteDeviceWrite(key: string, text: string | null): void {
  watchedPage.writes.set(key, { text, time: Date.now() });
}

function clear(storage: SafeStorage): void {
  for (const key of storage.keys()) storage.write(key, null);
}

/** Empties this tab's storage if it is from before the latest erasure. Returns whether it held anything. */
function clearOutdatedTab(): boolean {
  const token = device.read(TOKEN_KEY);
  if (token === null || token === tab.read(TOKEN_KEY)) return false;
  const hasKeys = tab.keys().length > 0;
  clear(tab);
  tab.write(TOKEN_KEY, token);
  return hasKeys;
}

/**
 * Must be called before the page reads or writes anything else.
 * @param goHome loads the page anew at Home
 * @returns whether the tab held something from before an erasure, which is now gone
 */
export function watchErasure(goHome: () => void): boolean {
  Object.assign(watchedPage, {
    token: device.read(TOKEN_KEY),
    writes: new Map(),
    hasErased: false,
    goHome,
  });
  return clearOutdatedTab();
}

/** Discards what this tab holds and goes to Home, if everything has been erased since the page started. */
export function leaveIfErased(): void {
  if (!isPageErased()) return;
  // Each tab has a cache of local storage, so this one may have written before the token reached it.
  const since = Number.parseInt(device.read(TOKEN_KEY) ?? '', 10) - MAX_DELAY_MS;
  for (const [key, { text, time }] of watchedPage.writes)
    if (time >= since && device.read(key) === text) device.write(key, null);
  clearOutdatedTab();
  watchedPage.goHome();
  // Each removed key is an event of its own, and one reload is enough.
  Object.assign(watchedPage, { writes: new Map(), goHome() {} });
}

/** Removes all that Paxoscope keeps in this browser, and sends every tab to Home. */
export function eraseEverything(): void {
  clear(device);
  device.write(TOKEN_KEY, `${Date.now()} ${Math.random()}`);
  clear(tab);
  watchedPage.hasErased = true;
  leaveIfErased();
}
