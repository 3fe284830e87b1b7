import type { FrameScheduler } from '#engine/session/playback/core/clock';
import type { MemoryCheck } from '#engine/session/playback/core/runLimits';
import {
  isValidPreferenceEntry,
  type PreferenceStorage,
  RETIRED_PREFERENCES,
} from '#engine/session/state/preferences';
import { type LayoutStorage, PAGE_VIEWS, parseSavedLayout } from './layout.ts';
import { deviceStorage, tabStorage } from './storage.ts';
import type { StartTimer } from './workerExplorer.ts';

/** Adapters for browser APIs, which the state modules do not use directly. */

/**
 * Schedules callbacks on the browser's animation frames. A hidden window gets no frames, so it
 * falls back to a timer to keep work going.
 */
export const browserFrameScheduler: FrameScheduler = {
  request(callback) {
    if (document.hidden) setTimeout(() => callback(performance.now()), 50);
    else requestAnimationFrame(callback);
  },
  requestWork(callback) {
    let hasRun = false;
    requestAnimationFrame(callOnce);
    setTimeout(callOnce, 50);
    function callOnce(): void {
      if (hasRun) return;
      hasRun = true;
      callback();
    }
  },
  now: () => performance.now(),
};

export const startBrowserTimer: StartTimer = (ms, callback) => {
  const timer = setTimeout(callback, ms);
  return { cancel: () => clearTimeout(timer) };
};

/** Lets the browser render and handle input during long work. */
export const yieldToBrowser = (ms = 0): Promise<void> =>
  new Promise((wake) => setTimeout(wake, ms));

/** Returns a random id, which is long enough to be unique among those stored in this browser. */
export const randomId = (): string =>
  [...crypto.getRandomValues(new Uint32Array(2))].map((part) => part.toString(36)).join('');

/**
 * Whether more than 70% of the JavaScript heap limit is in use. It returns undefined in browsers
 * other than Chromium, which do not report heap usage.
 */
export const isBrowserMemoryTight: MemoryCheck = () => {
  const { memory } = performance as {
    memory?: { usedJSHeapSize: number; jsHeapSizeLimit: number };
  };
  return memory && memory.usedJSHeapSize > 0.7 * memory.jsHeapSizeLimit;
};

const PREFERENCES_KEY = 'preferences';

/**
 * Loads and saves the user's preferences in local storage. If storage is missing, full or blocked,
 * they are simply not saved.
 */
export const browserPreferenceStorage: PreferenceStorage = {
  load: () => Object.fromEntries(readSavedPreferences().filter(isValidPreferenceEntry)),
  getInvalidNames: () =>
    readSavedPreferences()
      .filter((saved) => !isValidPreferenceEntry(saved) && !RETIRED_PREFERENCES.includes(saved[0]))
      .map(([name]) => name),
  save: (preferences) => void deviceStorage.write(PREFERENCES_KEY, JSON.stringify(preferences)),
};

function readSavedPreferences(): readonly [string, unknown][] {
  try {
    const saved: unknown = JSON.parse(deviceStorage.read(PREFERENCES_KEY) ?? '{}');
    return typeof saved === 'object' && saved !== null ? Object.entries(saved) : [];
  } catch {
    return [];
  }
}

/**
 * Loads and saves the page's layout in browser storage: the screen that this tab shows, and choices
 * such as a collapsed sidebar or large slides.
 */
export const browserLayoutStorage: LayoutStorage = {
  load: () => parseSavedLayout(deviceStorage.read('regions')),
  save: (layout) => deviceStorage.write('regions', JSON.stringify(layout)),
  // Per tab, so that one tab can show the presentation and another the sandbox.
  loadView: () => PAGE_VIEWS.find((view) => view === tabStorage.read('view')) ?? null,
  saveView: (view) => tabStorage.write('view', view),
};
