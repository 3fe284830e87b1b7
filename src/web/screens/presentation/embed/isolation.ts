import { randomId } from '../../../services/browser.ts';
import type { BrowserHistory } from '../../../services/url/navigation.ts';

/**
 * Gives this window storage that lasts until it is reloaded. Frames share both kinds of storage
 * with other pages of their origin; replacing them here covers everything that the page saves.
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

/** A frame shares its history with the surrounding page, so an embed leaves its URL as it is. */
export const fixedHistory: BrowserHistory = {
  hash: () => location.hash,
  entry: () => null,
  newKey: randomId,
  push() {},
  replace() {},
  onNavigate() {},
};
