import {
  type Drawing,
  formatRound,
  parsePictureName,
  parseRound,
} from '#engine/narration/facts/pictures';
import { parseSavedPlaylist } from '#engine/session/lesson/savedPlaylist';
import { isJsonEqual } from '#lib/json';
import { randomId } from '../services/browser';
import type {
  PlaylistStorage,
  SavedSessionStorage,
  SessionLifetime,
} from '../services/pageSession';
import { UNKNOWN_RUN_ID } from '../services/saving/runIds';
import type { BrowserHistory, HistoryEntry } from '../services/url/navigation';
import { getOwnUrl } from '../services/url/pageUrl';
import type { RunPosition, SavedRunDetails } from '../services/url/place';

/**
 * Local storage holds the latest session of any tab, and session storage this tab's. Sessions saved
 * by earlier releases still open.
 */
const SESSION = 'paxoscope.session';
const SANDBOX = 'paxoscope.session.sandbox';
/** The URL at which this tab showed its session. */
const TAB_HASH_KEY = 'paxoscope.session.address';
/** The end of the session text, if a release with drafts wrote or migrated it. A link ends in its checksum. */
const MIGRATED = 'paxoscope.session.migrated';
/** Appended to a run's key. The value is the end of the run's text, its slide and its caption. */
const POSITION = '.position';
/** Likewise, with the undo history after the end of the text. */
const EARLIER_RUNS = '.earlier';
/** Likewise, with the run's id. */
const RUN_ID = '.id';
/** Likewise, with its picture and the opened round. */
const DRAWING = '.picture';
const getDeviceStorage = (): Storage => localStorage;
const getTabStorage = (): Storage => sessionStorage;
const STORAGES = [getDeviceStorage, getTabStorage];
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

/** The storages that lack the latest session or sandbox run. Null before the first save. */
let lacking: Set<() => Storage> | null = null;

function getLifetime(): SessionLifetime | null {
  if (!lacking) return null;
  // A reload reads this tab's storage, whatever the device's holds.
  if (lacking.has(getTabStorage)) return 'page';
  return lacking.has(getDeviceStorage) ? 'tab' : 'device';
}

/** The first picture's script imports only this, and so leaves out the code that saves. */
export function loadSession(isAsked: boolean): string | null {
  const tabSession = read(() => sessionStorage, SESSION);
  const isSame = read(() => sessionStorage, TAB_HASH_KEY) === location.hash;
  if (tabSession !== null && isSame && isReload()) return tabSession;
  return isAsked ? null : (tabSession ?? read(() => localStorage, SESSION));
}

/** Saves sessions as link text. If storage is missing, full or blocked, nothing is saved. */
export const browserSessionStorage: SavedSessionStorage = {
  load: loadSession,
  save(text, details) {
    lacking = new Set(text === null ? STORAGES : []);
    for (const storage of STORAGES)
      if (writeRun(storage, SESSION, text, details)) write(storage, MIGRATED, endOf(text));
    write(() => sessionStorage, TAB_HASH_KEY, location.hash);
  },
  loadSandbox: () => read(() => sessionStorage, SANDBOX) ?? read(() => localStorage, SANDBOX),
  saveSandbox(text, details) {
    for (const storage of STORAGES) writeRun(storage, SANDBOX, text, details);
  },
  getLifetime,
  loadDetails: (text) => ({
    position: parsePosition(readDetail(text, POSITION)),
    drawing: parseDrawing(readDetail(text, DRAWING)),
    memory: {
      id: readDetail(text, RUN_ID) ?? UNKNOWN_RUN_ID,
      earlierRuns: readDetail(text, EARLIER_RUNS),
    },
  }),
  fromEarlierRelease: () =>
    STORAGES.flatMap((storage) => {
      const text = read(storage, SESSION);
      return text !== null && endOf(text) !== read(storage, MIGRATED) ? [text] : [];
    }),
  markMigrated() {
    for (const storage of STORAGES) write(storage, MIGRATED, endOf(read(storage, SESSION)));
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

function writeRun(
  storage: () => Storage,
  key: string,
  text: string | null,
  details?: SavedRunDetails,
): boolean {
  const writeDetail = (suffix: string, value?: string | null): boolean =>
    write(storage, key + suffix, value ? `${endOf(text)} ${value}` : null);
  // If the storage is nearly full, the run itself matters most, so the undo history makes room for it.
  const savedHistory = read(storage, key + EARLIER_RUNS);
  writeDetail(EARLIER_RUNS, null);
  if (!write(storage, key, text)) {
    // The earlier run is still stored, and must keep its history.
    write(storage, key + EARLIER_RUNS, savedHistory);
    lacking?.add(storage);
    return false;
  }
  const { position, memory, drawing } = details ?? {};
  writeDetail(POSITION, position && formatPosition(position));
  writeDetail(DRAWING, drawing && formatDrawing(drawing));
  writeDetail(RUN_ID, memory?.id);
  writeDetail(EARLIER_RUNS, memory?.earlierRuns);
  return true;
}

/** A detail counts only if it was stored with this very text. This tab's comes first. */
function readDetail(text: string, suffix: string): string | null {
  const prefix = `${endOf(text)} `;
  const stored = STORAGES.toReversed().flatMap((storage) =>
    [SESSION, SANDBOX].map((key) => read(storage, key + suffix)),
  );
  return stored.find((one) => one?.startsWith(prefix))?.slice(prefix.length) ?? null;
}

const formatDrawing = ({ picture, round }: Drawing): string =>
  `${picture ?? ''} ${round ? formatRound(round) : ''}`.trimEnd();

function parseDrawing(text: string | null): Drawing {
  const [picture = '', round = ''] = text?.split(' ') ?? [];
  return { picture: parsePictureName(picture), round: parseRound(round) };
}

const formatPosition = ({ slide, caption, resume = '' }: RunPosition): string =>
  `${slide} ${caption} ${resume}`.trimEnd();

function parsePosition(text: string | null): RunPosition | null {
  const [slide, caption, ...rest] = text?.split(' ') ?? [];
  const resume = rest.join(' ');
  if (!Number.isInteger(Number(slide))) return null;
  const isKnown = caption === 'newRun' || caption === 'outcome' || caption === 'milestone';
  return { slide: Number(slide), caption: isKnown ? caption : 'event', ...(resume && { resume }) };
}

export const browserHistory: BrowserHistory = {
  hash: () => location.hash,
  entry: () => (typeof history.state?.key === 'string' ? (history.state as HistoryEntry) : null),
  newKey: randomId,
  push: (hash, entry) => setAddress('pushState', hash, entry),
  replace(hash, entry) {
    if (hash === location.hash && isJsonEqual(entry, history.state)) return;
    const isOfSession = read(() => sessionStorage, TAB_HASH_KEY) === location.hash;
    setAddress('replaceState', hash, entry);
    // It is still the same run, so a reload still restores it.
    if (isOfSession) write(() => sessionStorage, TAB_HASH_KEY, location.hash);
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

const PLAYLIST_KEY = 'paxoscope.order';

/** Per tab, so that two tabs can present different lectures. */
export const browserPlaylistStorage: PlaylistStorage = {
  load: () => parseSavedPlaylist(read(() => sessionStorage, PLAYLIST_KEY)),
  save: (playlist) =>
    void write(
      () => sessionStorage,
      PLAYLIST_KEY,
      playlist && JSON.stringify({ ...playlist, isMigrated: true }),
    ),
  isFromEarlierRelease: () =>
    !read(() => sessionStorage, PLAYLIST_KEY)?.endsWith('"isMigrated":true}'),
};

/** Also true when the browser restores a closed or discarded tab. */
function isReload(): boolean {
  const [visit] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  return visit !== undefined && visit.type !== 'navigate';
}

/** Even accessing the storage object can throw. */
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
