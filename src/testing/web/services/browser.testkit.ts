import { DRAFTS } from '../../../web/services/drafts/draftStorage';
import type { DraftEnvironment } from '../../../web/services/drafts/drafts';
import { createRecordStorage } from '../../../web/services/recordStorage';
import { RUNS } from '../../../web/services/saving/runStorage';
import type { BrowserHistory, HistoryEntry } from '../../../web/services/url/navigation';

let counter = 0;

/** Web storage in memory. Writing throws while `isFull` is set. */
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

/** The drafts of one tab. `wait` runs the pending save; `leave` returns whether closing would be questioned. */
export function fakeDrafts(local: Storage = fakeStorage(), tab: Storage = fakeStorage()) {
  let waiting: (() => void) | null = null;
  let onLeave = () => false;
  const places = { local: () => local, tab: () => tab, newId: () => `d${++counter}` };
  const environment: DraftEnvironment = {
    storage: createRecordStorage(DRAFTS, places),
    runStorage: createRecordStorage(RUNS, places),
    newId: places.newId,
    now: () => ++counter,
    debounce(callback) {
      waiting = callback;
    },
    onStorageChange() {},
    onLeave(callback) {
      onLeave = callback;
    },
  };
  function wait(): void {
    for (let due = waiting; due; due = waiting) {
      waiting = null;
      due();
    }
  }
  return { ...environment, wait, hideAfterDelay: () => onLeave() };
}

/** The history of one tab. */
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
