import { randomId } from '../../../services/browser.ts';
import type { BrowserHistory } from '../../../services/url/navigation.ts';

/**
 * Replaces `localStorage` and `sessionStorage` with in-memory storage that lasts until the next
 * reload. An iframe would otherwise share both with other pages of its origin. Replacing them here
 * covers everything that the app saves.
 */
export function isolateStorage(): void {
  for (const name of ['localStorage', 'sessionStorage'])
    Object.defineProperty(window, name, { value: createMemoryStorage() });
}

function createMemoryStorage(): Storage {
  const items = new Map<string, string>();
  return {
    get length() {
      return items.size;
    },
    key: (i) => [...items.keys()][i] ?? null,
    getItem: (key) => items.get(key) ?? null,
    setItem: (key, value) => void items.set(key, value),
    removeItem: (key) => void items.delete(key),
    clear: () => items.clear(),
  };
}

/**
 * A `BrowserHistory` that never changes the URL, for the embedded app. An iframe shares its history
 * with the surrounding page, so it must not add entries.
 */
export const fixedHistory: BrowserHistory = {
  hash: () => location.hash,
  entry: () => null,
  newKey: randomId,
  push() {},
  replace() {},
  onNavigate() {},
};
