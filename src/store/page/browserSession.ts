import { randomId } from './browser';
import type { KeptOrder } from './inOrder';
import type { BrowserHistory, HistoryEntry } from './navigation';
import type { OrderKeeper, SessionKeeper } from './pageSession';

/** In local storage the latest session of all tabs, in session storage this tab's. What earlier releases kept here still opens. */
const SESSION = 'paxoscope.session';
/** The address at which this tab showed its session. */
const ADDRESS = 'paxoscope.session.address';
/** The end of the session text, if a release with drafts wrote or migrated it. A link ends in its checksum. */
const MIGRATED = 'paxoscope.session.migrated';
const STORAGES = [() => localStorage, () => sessionStorage];
const endOf = (text: string | null): string | null => text?.slice(-16) ?? null;

const QUIET_MS = 700;
/** While the run plays there is no quiet: so much of it may be missing after a reload. */
const MOST_MS = 5000;
/** Who waits for quiet, since when, and when it was last disturbed; null while nobody does. */
let waiting: { callback: () => void; readonly since: number; disturbed: number } | null = null;

/** One timer looks again and again: to set it anew at every event would take longer than many an event. */
function callWhenQuiet(): void {
  if (!waiting) return;
  const { callback, since, disturbed } = waiting;
  const left = Math.min(disturbed + QUIET_MS, since + MOST_MS) - performance.now();
  if (left > 0) {
    setTimeout(callWhenQuiet, left);
    return;
  }
  waiting = null;
  callback();
}

/** Where sessions are kept, as texts of links. Storage may be missing, full or forbidden: then nothing is remembered. */
export const browserSession: SessionKeeper = {
  load(isAsked) {
    const ofTab = read(() => sessionStorage, SESSION);
    const isSame = read(() => sessionStorage, ADDRESS) === location.hash;
    if (ofTab !== null && isSame && isReload()) return ofTab;
    return isAsked ? null : (ofTab ?? read(() => localStorage, SESSION));
  },
  save(text) {
    for (const storage of STORAGES)
      if (write(storage, SESSION, text)) write(storage, MIGRATED, endOf(text));
    write(() => sessionStorage, ADDRESS, location.hash);
  },
  fromEarlierRelease: () =>
    STORAGES.flatMap((storage) => {
      const text = read(storage, SESSION);
      return text !== null && endOf(text) !== read(storage, MIGRATED) ? [text] : [];
    }),
  markMigrated() {
    for (const storage of STORAGES) write(storage, MIGRATED, endOf(read(storage, SESSION)));
  },
  whenQuiet(callback) {
    const now = performance.now();
    if (waiting) Object.assign(waiting, { callback, disturbed: now });
    else {
      waiting = { callback, since: now, disturbed: now };
      setTimeout(callWhenQuiet, QUIET_MS);
    }
  },
  whenLeft(callback) {
    addEventListener('pagehide', callback);
    document.addEventListener('visibilitychange', () => document.hidden && callback());
  },
};

export const browserHistory: BrowserHistory = {
  hash: () => location.hash,
  entry: () => (typeof history.state?.key === 'string' ? (history.state as HistoryEntry) : null),
  newKey: randomId,
  push: (hash, entry) => setAddress('pushState', hash, entry),
  replace(hash, entry) {
    const isOfSession = read(() => sessionStorage, ADDRESS) === location.hash;
    setAddress('replaceState', hash, entry);
    // It is still the same run, so a reload still restores it.
    if (isOfSession) write(() => sessionStorage, ADDRESS, location.hash);
  },
  onNavigate: (callback) => addEventListener('popstate', callback),
};

function setAddress(method: 'pushState' | 'replaceState', hash: string, entry: HistoryEntry): void {
  try {
    history[method](entry, '', location.href.replace(/#.*$/, '') + hash);
  } catch {
    // Safari and Firefox throw when the history changes too often. The address then lags behind.
  }
}

const ORDER = 'paxoscope.order';

/** Two tabs may tell two lectures. */
export const browserOrder: OrderKeeper = {
  load() {
    try {
      const { file, at } = JSON.parse(read(() => sessionStorage, ORDER) ?? '{}') as KeptOrder;
      return typeof file === 'string' && Number.isInteger(at) ? { file, at } : null;
    } catch {
      return null;
    }
  },
  save: (order) => void write(() => sessionStorage, ORDER, order && JSON.stringify(order)),
};

/** Also when the browser brings a tab back that it had closed or put to sleep. */
function isReload(): boolean {
  const [visit] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  return visit !== undefined && visit.type !== 'navigate';
}

/** Even to ask for a storage can be forbidden. */
function read(storage: () => Storage, key: string): string | null {
  try {
    return storage().getItem(key);
  } catch {
    return null;
  }
}

function write(storage: () => Storage, key: string, text: string | null): boolean {
  try {
    if (text === null) storage().removeItem(key);
    else storage().setItem(key, text);
    return true;
  } catch {
    return false;
  }
}
