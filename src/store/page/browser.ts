import type { Frames } from '../session/clock';
import type { MemoryCheck } from '../session/limits';
import { isPreference, type PreferenceKeeper } from '../session/preferences';
import { type LayoutKeeper, readKept, VIEWS } from './layout';
import type { Alarm } from './workerExplorer';

/** Adapters to the browser. Nothing else under `store` touches it. */

/** A covered window gets no pictures, and work under way goes on all the same. */
export const browserFrames: Frames = {
  request(callback) {
    if (document.hidden) setTimeout(() => callback(performance.now()), 50);
    else requestAnimationFrame(callback);
  },
  now: () => performance.now(),
};

/** Rings once after so many milliseconds, unless it is cancelled. */
export const browserAlarm: Alarm = (ms, ring) => {
  const timer = setTimeout(ring, ms);
  return { cancel: () => clearTimeout(timer) };
};

/** Lets the page draw, and hear what was pressed, before long work goes on. */
export const rest = (ms = 0): Promise<void> => new Promise((wake) => setTimeout(wake, ms));

/** An id that is unique in this browser. */
export const randomId = (): string =>
  [...crypto.getRandomValues(new Uint32Array(2))].map((part) => part.toString(36)).join('');

/** Chromium tells how full its memory is, and nobody else does. */
export const browserMemory: MemoryCheck = () => {
  const { memory } = performance as {
    memory?: { usedJSHeapSize: number; jsHeapSizeLimit: number };
  };
  return memory && memory.usedJSHeapSize > 0.7 * memory.jsHeapSizeLimit;
};

const KEY = 'paxoscope.preferences';

/** Storage may be missing, full or forbidden: then nothing is remembered, and nothing else happens. */
export const browserKeeper: PreferenceKeeper = {
  load: () => Object.fromEntries(keptPreferences().filter(isPreference)),
  unread: () =>
    keptPreferences()
      .filter((kept) => !isPreference(kept))
      .map(([name]) => name),
  save(preferences) {
    try {
      localStorage.setItem(KEY, JSON.stringify(preferences));
    } catch {
      // Not remembered; the page goes on.
    }
  },
};

function keptPreferences(): readonly [string, unknown][] {
  try {
    const kept: unknown = JSON.parse(localStorage.getItem(KEY) ?? '{}');
    return typeof kept === 'object' && kept !== null ? Object.entries(kept) : [];
  } catch {
    return [];
  }
}

/** Texts that come with the page, relative to where it is served. What fails on the way may well arrive the next time. */
export async function fetchText(path: string, tries = 2): Promise<string> {
  const answer = await fetch(path).catch((error: Error) => error);
  if (answer instanceof Response && answer.ok && !isPage(answer)) return answer.text();
  if (tries > 1 && !(answer instanceof Response && answer.status < 500))
    return fetchText(path, tries - 1);
  throw new Error(`${path}: ${answer instanceof Response ? whyNot(answer) : answer.message}`);
}

const whyNot = ({ status }: Response) =>
  status < 500 ? 'is not there' : `the server said ${status}`;

/** For what they do not have, some servers give the page itself. */
const isPage = ({ headers }: Response) => headers.get('content-type')?.startsWith('text/html');

/** Whether the server has another page by now than the one that runs here: its script goes by another name. */
export async function isUpdated(): Promise<boolean> {
  const own = document.querySelector('script[type="module"]')?.getAttribute('src');
  const answer = await fetch(location.pathname, { cache: 'no-cache' });
  return Boolean(own && answer.ok && !(await answer.text()).includes(own));
}

/** Where the sizes of the regions are kept; the same care as above. */
export const keptLayouts = {
  getItem(key: string): string | null {
    try {
      return localStorage.getItem(`paxoscope.${key}`);
    } catch {
      return null;
    }
  },
  setItem(key: string, value: string): void {
    try {
      localStorage.setItem(`paxoscope.${key}`, value);
    } catch {
      // Not remembered; the page goes on.
    }
  },
};

/** The same for the sizes themselves; what is nothing of the kind is as if it were not there. */
export const keptSizes = {
  ...keptLayouts,
  getItem(key: string): string | null {
    const kept = keptLayouts.getItem(key);
    return kept !== null && areSizes(kept) ? kept : null;
  },
};

function areSizes(text: string): boolean {
  try {
    const sizes: unknown = JSON.parse(text);
    return typeof sizes === 'object' && sizes !== null && Object.values(sizes).every(isPerCent);
  } catch {
    return false;
  }
}

const isPerCent = (size: unknown) => typeof size === 'number' && size >= 0 && size <= 100;

/** Where it is kept which regions a person put away. */
export const browserLayout: LayoutKeeper = {
  load: () => readKept(keptLayouts.getItem('regions')),
  save: (layout) => keptLayouts.setItem('regions', JSON.stringify(layout)),
  loadView: () => VIEWS.find((view) => view === ofTab.read()) ?? null,
  saveView: (view) => ofTab.write(view),
};

const VIEW_KEY = 'paxoscope.view';

/** Two tabs may stand on the stage and on the bench. */
const ofTab = {
  read(): string | null {
    try {
      return sessionStorage.getItem(VIEW_KEY);
    } catch {
      return null;
    }
  },
  write(view: string): void {
    try {
      sessionStorage.setItem(VIEW_KEY, view);
    } catch {
      // Not remembered; the page goes on.
    }
  },
};
