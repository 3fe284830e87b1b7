import { createRunStorage } from '../../../web/services/saving/runStorage.ts';
import type { SavingEnvironment } from '../../../web/services/saving/savingEnvironment.ts';
import { createDeviceStorage, createTabStorage } from '../../../web/services/storage.ts';
import type { BrowserHistory, HistoryEntry } from '../../../web/services/url/navigation.ts';

let counter = 0;

/** Creates an in-memory web storage. Writing to it throws while its `isFull` flag is set. */
export function fakeStorage() {
  const items = new Map<string, string>();
  const storage = {
    isFull: false,
    get length() {
      return items.size;
    },
    key: (i: number) => [...items.keys()][i] ?? null,
    getItem: (key: string) => items.get(key) ?? null,
    setItem(key: string, value: string) {
      if (storage.isFull) throw new Error('QuotaExceededError');
      items.set(key, value);
    },
    removeItem: (key: string) => void items.delete(key),
    clear: () => items.clear(),
  };
  return storage;
}

/**
 * Creates a fake environment in which one browser tab saves its runs. Its `wait` runs the pending
 * save. Its `asksOnClosing` saves as closing the tab does, and returns whether the page would ask
 * for confirmation.
 */
export function fakeSaving(local: Storage = fakeStorage(), tab: Storage = fakeStorage()) {
  let waiting: (() => void) | null = null;
  let onClose = () => false;
  const listeners: (() => void)[] = [];
  const newId = () => `d${++counter}`;
  const environment: SavingEnvironment = {
    storage: createRunStorage(
      createDeviceStorage(() => local),
      createTabStorage(() => tab),
      newId,
    ),
    newId,
    now: () => ++counter,
    debounce(callback) {
      waiting = callback;
    },
    onStorageChange: (callback) => void listeners.push(callback),
    onClose(callback) {
      onClose = callback;
    },
  };
  function wait(): void {
    for (let due = waiting; due; due = waiting) {
      waiting = null;
      due();
    }
  }
  return {
    ...environment,
    wait,
    asksOnClosing: () => onClose(),
    /** Notifies this tab that another tab has changed or deleted a saved run. */
    notify(): void {
      for (const listener of listeners) listener();
    },
  };
}

/** Creates a fake browser history for one tab, starting at the URL hash `first`. */
export function fakeHistory(first: string) {
  const entries: { hash: string; entry: HistoryEntry | null }[] = [{ hash: first, entry: null }];
  let at = 0;
  let onNavigate = () => {};
  const history: BrowserHistory = {
    hash: () => entries[at]?.hash ?? '',
    entry: () => entries[at]?.entry ?? null,
    newKey: () => `k${++counter}`,
    push: (hash, entry) => void entries.splice(++at, entries.length, { hash, entry }),
    replace: (hash, entry) => void entries.splice(at, 1, { hash, entry }),
    onNavigate(callback) {
      onNavigate = callback;
    },
  };
  return {
    ...history,
    hashes: () => entries.map(({ hash }) => hash),
    states: () => entries.map(({ entry }) => entry),
    canGo: (by: number) => entries[at + by] !== undefined,
    go(by: number) {
      at += by;
      onNavigate();
    },
    enter(hash: string) {
      entries.splice(++at, entries.length, { hash, entry: null });
      onNavigate();
    },
  };
}
