import * as v from 'valibot';
import { parseSavedPlaylist } from '#engine/session/lesson/savedPlaylist';
import { isJsonEqual } from '#lib/json';
import { randomId } from '../services/browser';
import type {
  PlaylistStorage,
  SavedSessionStorage,
  SessionLifetime,
} from '../services/pageSession';
import { moveReleasedRuns, readReleasedDetails } from '../services/saving/releasedRuns';
import { type RunDetails, sessionDetailsSchema } from '../services/saving/runStorage';
import { deviceStorage, type SafeStorage, tabStorage } from '../services/storage';
import type { BrowserHistory, HistoryEntry } from '../services/url/navigation';
import { getOwnUrl } from '../services/url/pageUrl';

/**
 * Local storage holds the latest session of any tab, and session storage this tab's. Sessions saved
 * by earlier releases still open.
 */
const SESSION = 'session';
/** The end of the session's text, and then its details as JSON. */
const DETAILS = 'session.details';
/** The URL at which this tab showed its session. */
const TAB_HASH_KEY = 'session.address';
/** The end of the session text, if a release with drafts wrote or migrated it. A link ends in its checksum. */
const MIGRATED = 'session.migrated';
const STORAGES = [deviceStorage, tabStorage];
const endOf = (text: string | null): string | null => text?.slice(-16) ?? null;

const DEBOUNCE_MS = 700;
/** Playback never goes idle, so this is the most that a reload can lose. */
const MAX_WAIT_MS = 5000;
/** The pending debounced save, with its first and latest request times; null if there is none. */
let waiting: { callback: () => void; readonly since: number; disturbed: number } | null = null;

/** Reuses one timer, because resetting it on every event would cost more than many events do. */
function callWhenQuiet(): void {
  if (!waiting) return;
  const { callback, since, disturbed } = waiting;
  const left = Math.min(disturbed + DEBOUNCE_MS, since + MAX_WAIT_MS) - performance.now();
  if (left > 0) {
    setTimeout(callWhenQuiet, left);
    return;
  }
  waiting = null;
  callback();
}

/** The storages that lack the latest session. Null before the first save. */
let lacking: Set<SafeStorage> | null = null;

function getLifetime(): SessionLifetime | null {
  if (!lacking) return null;
  // A reload reads this tab's storage, whatever the device's holds.
  if (lacking.has(tabStorage)) return 'page';
  return lacking.has(deviceStorage) ? 'tab' : 'device';
}

/** The first picture's script imports only this, and so leaves out the code that saves. */
export function loadSession(isAsked: boolean): string | null {
  const tabSession = tabStorage.read(SESSION);
  const isSame = tabStorage.read(TAB_HASH_KEY) === location.hash;
  if (tabSession !== null && isSame && isReload()) return tabSession;
  return isAsked ? null : (tabSession ?? deviceStorage.read(SESSION));
}

/** Saves sessions as link text. If storage is missing, full or blocked, nothing is saved. */
export const browserSessionStorage: SavedSessionStorage = {
  load: loadSession,
  save(text, details) {
    const json = JSON.stringify(details);
    lacking = new Set(STORAGES.filter((storage) => !writeSession(storage, text, json)));
    tabStorage.write(TAB_HASH_KEY, location.hash);
  },
  getLifetime,
  loadDetails: (text) =>
    readDetails(tabStorage, text) ?? readDetails(deviceStorage, text) ?? readReleasedDetails(text),
  moveReleasedRuns: ({ runStorage, now }) => moveReleasedRuns(runStorage, now),
  fromEarlierRelease: () =>
    STORAGES.flatMap((storage) => {
      const text = storage.read(SESSION);
      return text !== null && endOf(text) !== storage.read(MIGRATED) ? [text] : [];
    }),
  markMigrated() {
    for (const storage of STORAGES) storage.write(MIGRATED, endOf(storage.read(SESSION)));
  },
  onIdle(callback) {
    const now = performance.now();
    if (waiting) Object.assign(waiting, { callback, disturbed: now });
    else {
      waiting = { callback, since: now, disturbed: now };
      setTimeout(callWhenQuiet, DEBOUNCE_MS);
    }
  },
  onPageHide(callback) {
    addEventListener('pagehide', callback);
    document.addEventListener('visibilitychange', () => document.hidden && callback());
  },
};

/** Writes the session whole, or leaves the earlier one. */
function writeSession(storage: SafeStorage, text: string, details: string): boolean {
  const earlier = storage.read(SESSION);
  if (!storage.write(SESSION, text)) return false;
  const isWhole = storage.write(DETAILS, `${endOf(text)} ${details}`);
  if (isWhole) storage.write(MIGRATED, endOf(text));
  else storage.write(SESSION, earlier);
  return isWhole;
}

/** Details count only if they were stored with this very text. */
function readDetails(storage: SafeStorage, text: string): RunDetails | null {
  const [stored, prefix] = [storage.read(DETAILS), `${endOf(text)} `];
  if (!stored?.startsWith(prefix)) return null;
  const json = v.pipe(v.string(), v.parseJson(), sessionDetailsSchema);
  const { success, output } = v.safeParse(json, stored.slice(prefix.length));
  return success ? output : null;
}

export const browserHistory: BrowserHistory = {
  hash: () => location.hash,
  entry: () => (typeof history.state?.key === 'string' ? (history.state as HistoryEntry) : null),
  newKey: randomId,
  push: (hash, entry) => setAddress('pushState', hash, entry),
  replace(hash, entry) {
    if (hash === location.hash && isJsonEqual(entry, history.state)) return;
    const isOfSession = tabStorage.read(TAB_HASH_KEY) === location.hash;
    setAddress('replaceState', hash, entry);
    // It is still the same run, so a reload still restores it.
    if (isOfSession) tabStorage.write(TAB_HASH_KEY, location.hash);
  },
  onNavigate: (callback) => addEventListener('popstate', callback),
};

function setAddress(method: 'pushState' | 'replaceState', hash: string, entry: HistoryEntry): void {
  try {
    history[method](entry, '', getOwnUrl(hash));
  } catch {
    // Safari and Firefox throw when the history changes too often. The address then lags behind.
  }
}

const PLAYLIST_KEY = 'order';

/** Per tab, so that two tabs can present different lectures. */
export const browserPlaylistStorage: PlaylistStorage = {
  load: () => parseSavedPlaylist(tabStorage.read(PLAYLIST_KEY)),
  save: (playlist) =>
    void tabStorage.write(
      PLAYLIST_KEY,
      playlist && JSON.stringify({ ...playlist, isMigrated: true }),
    ),
  isFromEarlierRelease: () => !tabStorage.read(PLAYLIST_KEY)?.endsWith('"isMigrated":true}'),
};

/** Also true when the browser restores a closed or discarded tab. */
function isReload(): boolean {
  const [visit] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  return visit !== undefined && visit.type !== 'navigate';
}
