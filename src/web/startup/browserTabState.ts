import { parseSavedPlaylist } from '#engine/session/lesson/savedPlaylist';
import { isJsonEqual } from '#lib/json';
import { randomId } from '../services/browser.ts';
import type { PlaylistStorage, TabStateStorage } from '../services/pageSession.ts';
import type { SafeStorage } from '../services/safeStorage.ts';
import { deviceStorage, tabStorage } from '../services/storage.ts';
import type { BrowserHistory, HistoryEntry } from '../services/url/navigation.ts';
import { getOwnUrl } from '../services/url/pageUrl.ts';

/**
 * The storage key of the saved tab state. Local storage holds the latest state of any tab, and
 * session storage holds this tab's own state.
 */
const SESSION = 'session';
/** The storage key for the URL hash at which this tab last saved its state. */
const TAB_HASH_KEY = 'session.address';
/**
 * The suffixes of the extra storage keys that earlier releases saved with a session. They are
 * deleted whenever that session is overwritten or removed.
 */
const RELEASED_DETAILS = ['.details', '.migrated', '.position', '.picture', '.id', '.earlier'];

const DEBOUNCE_MS = 700;
/**
 * The longest that a debounced save can be postponed. Playback never goes idle, so this limits how
 * much a reload can lose.
 */
const MAX_WAIT_MS = 5000;
/** The pending debounced save, with its first and latest request times; null if there is none. */
let waiting: { callback: () => void; readonly since: number; disturbed: number } | null = null;

/**
 * Runs the pending save once activity has paused, or once it has waited too long. It reschedules
 * one timer instead of resetting it on every event, because that would cost more than many events
 * do.
 */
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

/**
 * Returns the saved tab state to restore, or null. After a reload at the URL at which it was saved,
 * this tab's state is always restored. Otherwise nothing is restored if the URL asks for specific
 * content (`isAsked`). It is a separate function so that the small start-up script can import it
 * without the code that saves.
 */
export function loadTabState(isAsked: boolean): string | null {
  const tabSession = tabStorage.read(SESSION);
  const isSame = tabStorage.read(TAB_HASH_KEY) === location.hash;
  if (tabSession !== null && isSame && isReload()) return tabSession;
  return isAsked ? null : (tabSession ?? deviceStorage.read(SESSION));
}

/**
 * Saves and restores a tab's state in the browser's local and session storage. If storage is
 * missing, full or blocked, nothing is saved.
 */
export const browserTabState: TabStateStorage = {
  load: loadTabState,
  save(text, isForDevice) {
    const isOnDevice = !isForDevice || writeTabState(deviceStorage, text);
    // A reload reads this tab's storage, whatever the device's holds.
    if (!writeTabState(tabStorage, text)) return 'page';
    tabStorage.write(TAB_HASH_KEY, location.hash);
    return isOnDevice ? 'device' : 'tab';
  },
  forget(isGone) {
    for (const storage of [deviceStorage, tabStorage]) {
      const text = storage.read(SESSION);
      if (text !== null && isGone(text)) writeTabState(storage, null);
    }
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

function writeTabState(storage: SafeStorage, text: string | null): boolean {
  if (!storage.write(SESSION, text)) return false;
  for (const suffix of RELEASED_DETAILS) storage.write(SESSION + suffix, null);
  return true;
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

/**
 * Saves the open playlist in session storage. That storage is per tab, so two tabs can present
 * different lectures.
 */
export const browserPlaylistStorage: PlaylistStorage = {
  load: () => parseSavedPlaylist(tabStorage.read(PLAYLIST_KEY)),
  save: (playlist) =>
    void tabStorage.write(
      PLAYLIST_KEY,
      playlist && JSON.stringify({ ...playlist, isMigrated: true }),
    ),
  isFromEarlierRelease: () => !tabStorage.read(PLAYLIST_KEY)?.endsWith('"isMigrated":true}'),
};

/**
 * Whether the page was loaded by a reload or from the browser's history, rather than by a new
 * navigation. This includes the browser restoring a closed or discarded tab.
 */
function isReload(): boolean {
  const [visit] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  return visit !== undefined && visit.type !== 'navigate';
}
