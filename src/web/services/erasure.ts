/*
 * Implements *Erase everything* across tabs. Erasing empties local storage and leaves a new token
 * in it. Each page remembers the token with which it started, and so does each tab's session
 * storage. A page that finds a different token was started before the erasure. It then writes
 * nothing more, discards its data and goes to the home page.
 */

import { createSafeStorage, type SafeStorage } from './safeStorage.ts';

/**
 * The storage key of the token that *Erase everything* leaves behind, so that other tabs notice the
 * erasure. The token begins with the time of the erasure, and does not exist until the first one.
 */
const TOKEN_KEY = 'erased';

/**
 * The longest time that a write to local storage is assumed to take to reach another tab on a busy
 * machine, in milliseconds.
 */
const MAX_DELAY_MS = 10_000;

const device = createSafeStorage(() => localStorage);
const tab = createSafeStorage(() => sessionStorage);

interface WatchedPage {
  /**
   * The token of the latest *Erase everything* at the time when this page started, or null. A
   * different token in storage means that there has been another erasure since.
   */
  token: string | null;
  /** What the page last wrote to each key of local storage, and when. */
  writes: Map<string, { readonly text: string | null; readonly time: number }>;
  /**
   * Whether the user ran *Erase everything* in this page. It is remembered here because the browser
   * may have refused to store the erasure's token.
   */
  hasErased: boolean;
  goHome(): void;
}

export const watchedPage: WatchedPage = {
  token: null,
  writes: new Map(),
  hasErased: false,
  goHome() {},
};

/** Whether *Erase everything* has ever been used in this browser. */
export const wasEverErased = (): boolean => device.read(TOKEN_KEY) !== null;

/** Whether *Erase everything* has been used, in any tab, since this page started. */
export const isPageErased = (): boolean =>
  watchedPage.hasErased || (wasEverErased() && device.read(TOKEN_KEY) !== watchedPage.token);

/**
 * Remembers a write to local storage, so that it can be removed again if it turns out to have raced
 * with *Erase everything* in another tab.
 */
export function noteDeviceWrite(key: string, text: string | null): void {
  watchedPage.writes.set(key, { text, time: Date.now() });
}

function clear(storage: SafeStorage): void {
  for (const key of storage.keys()) storage.write(key, null);
}

/**
 * Empties this tab's session storage if it dates from before the latest *Erase everything*. Returns
 * whether anything was removed.
 */
function clearOutdatedTab(): boolean {
  const token = device.read(TOKEN_KEY);
  if (token === null || token === tab.read(TOKEN_KEY)) return false;
  const hasKeys = tab.keys().length > 0;
  clear(tab);
  tab.write(TOKEN_KEY, token);
  return hasKeys;
}

/**
 * Starts watching for *Erase everything*, and clears this tab's storage if it dates from before the
 * latest erasure. It must be called before the page reads or writes anything else.
 * @param goHome reloads the page at Home
 * @returns whether this tab's storage held outdated data, which is now gone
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

/**
 * If *Erase everything* has been used since this page started, discards this tab's stored data and
 * reloads the page at Home.
 */
export function leaveIfErased(): void {
  if (!isPageErased()) return;
  // Each tab has a cache of local storage, so this one may have written before the token reached it.
  const since = Number.parseInt(device.read(TOKEN_KEY) ?? '', 10) - MAX_DELAY_MS;
  for (const [key, { text, time }] of watchedPage.writes)
    if (time >= since && device.read(key) === text) device.write(key, null);
  clearOutdatedTab();
  watchedPage.goHome();
  // Each removed key fires its own storage event, but one reload is enough.
  Object.assign(watchedPage, { writes: new Map(), goHome() {} });
}

/** Removes everything that Paxoscope stores in this browser, and sends every tab to Home. */
export function eraseEverything(): void {
  clear(device);
  device.write(TOKEN_KEY, `${Date.now()} ${Math.random()}`);
  clear(tab);
  watchedPage.hasErased = true;
  leaveIfErased();
}
