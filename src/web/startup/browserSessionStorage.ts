import {
  type Drawing,
  formatRound,
  parsePictureName,
  parseRound,
} from '#engine/narration/facts/focus/pictures';
import { parseSavedPlaylist } from '#engine/session/lesson/savedPlaylist';
import { isJsonEqual } from '#lib/json';
import { randomId } from '../services/browser';
import type {
  PlaylistStorage,
  SavedSessionStorage,
  SessionLifetime,
} from '../services/pageSession';
import { UNKNOWN_RUN_ID } from '../services/saving/runIds';
import { deviceStorage, type SafeStorage, tabStorage } from '../services/storage';
import type { BrowserHistory, HistoryEntry } from '../services/url/navigation';
import { getOwnUrl } from '../services/url/pageUrl';
import type { RunPosition, SavedRunDetails } from '../services/url/place';

/**
 * Local storage holds the latest session of any tab, and session storage this tab's. Sessions saved
 * by earlier releases still open.
 */
const SESSION = 'session';
const SANDBOX = 'session.sandbox';
/** The URL at which this tab showed its session. */
const TAB_HASH_KEY = 'session.address';
/** The end of the session text, if a release with drafts wrote or migrated it. A link ends in its checksum. */
const MIGRATED = 'session.migrated';
/** Appended to a run's key. The value is the end of the run's text, its slide and its caption. */
const POSITION = '.position';
/** Likewise, with the undo history after the end of the text. */
const EARLIER_RUNS = '.earlier';
/** Likewise, with the run's id. */
const RUN_ID = '.id';
/** Likewise, with its picture and the opened round. */
const DRAWING = '.picture';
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

/** The storages that lack the latest session or sandbox run. Null before the first save. */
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
    lacking = new Set(text === null ? STORAGES : []);
    for (const storage of STORAGES)
      if (writeRun(storage, SESSION, text, details)) storage.write(MIGRATED, endOf(text));
    tabStorage.write(TAB_HASH_KEY, location.hash);
  },
  loadSandbox: () => tabStorage.read(SANDBOX) ?? deviceStorage.read(SANDBOX),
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

function writeRun(
  storage: SafeStorage,
  key: string,
  text: string | null,
  details?: SavedRunDetails,
): boolean {
  const writeDetail = (suffix: string, value?: string | null): boolean =>
    storage.write(key + suffix, value ? `${endOf(text)} ${value}` : null);
  // If the storage is nearly full, the run itself matters most, so the undo history makes room for it.
  const savedHistory = storage.read(key + EARLIER_RUNS);
  writeDetail(EARLIER_RUNS, null);
  if (!storage.write(key, text)) {
    // The earlier run is still stored, and must keep its history.
    storage.write(key + EARLIER_RUNS, savedHistory);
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
    [SESSION, SANDBOX].map((key) => storage.read(key + suffix)),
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
