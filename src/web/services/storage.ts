import { createStore } from 'zustand/vanilla';

import { isPageErased, noteDeviceWrite } from './erasure.ts';
import { createSafeStorage, parseStored, type SafeStorage } from './safeStorage.ts';

export const RUN_PREFIX = 'run.';

/**
 * Wraps session storage. If *Erase everything* has been used since the page started, writes are
 * ignored, because the page is about to reload.
 */
export function createTabStorage(getStorage: () => Storage): SafeStorage {
  const storage = createSafeStorage(getStorage);
  return { ...storage, write: (key, text) => isPageErased() || storage.write(key, text) };
}

/**
 * Wraps local storage. If a write is refused, it frees space by dropping the undo histories of
 * other saved runs, oldest first. If the text still does not fit, those histories are put back.
 */
export function createDeviceStorage(getStorage: () => Storage): SafeStorage {
  const storage = createSafeStorage(getStorage);

  const listRunsWithHistories = (except: string) =>
    storage
      .keys()
      .filter((key) => key.startsWith(RUN_PREFIX) && key !== except)
      .flatMap((key) => {
        const whole = storage.read(key);
        const { history, ...run } = Object(parseStored(whole));
        return history ? [{ key, whole, run }] : [];
      })
      .sort((a, b) => a.run.editedAt - b.run.editedAt);

  function write(key: string, text: string | null): boolean {
    const isWritten = storage.write(key, text);
    if (isWritten) noteDeviceWrite(key, text);
    return isWritten;
  }

  function makeRoomAndWrite(key: string, text: string | null): boolean {
    const runs = listRunsWithHistories(key);
    if (runs.some((older) => write(older.key, JSON.stringify(older.run)) && write(key, text)))
      return true;
    for (const older of runs) write(older.key, older.whole);
    return false;
  }

  return {
    ...storage,
    write: (key, text) => isPageErased() || write(key, text) || makeRoomAndWrite(key, text),
  };
}

export const deviceStorage = createDeviceStorage(() => localStorage);
export const tabStorage = createTabStorage(() => sessionStorage);

/**
 * The values that local storage has refused, by their keys. They are kept in memory until the page
 * is closed.
 */
export const unsavedTexts = createStore<Readonly<Record<string, string>>>(() => ({}));

function writeText(key: string, text: string): void {
  const { [key]: _, ...others } = unsavedTexts.getState();
  const isSaved = text === (deviceStorage.read(key) ?? '') || deviceStorage.write(key, text);
  unsavedTexts.setState(isSaved ? others : { ...others, [key]: text }, true);
}

export function retryUnsavedTexts(): void {
  for (const [key, text] of Object.entries(unsavedTexts.getState())) writeText(key, text);
}

/** One text value in local storage, such as the course progress. */
export interface StoredText {
  /**
   * Returns the stored text, or an empty string if there is none. It is not cached, because other
   * tabs can change it.
   */
  read(): string;
  write(text: string): void;
  /**
   * Calls the listener when this tab or another tab may have changed the value. Returns a function
   * that unsubscribes.
   */
  subscribe(listener: () => void): () => void;
}

export const createStoredText = (key: string): StoredText => ({
  read: () => unsavedTexts.getState()[key] ?? deviceStorage.read(key) ?? '',
  write: (text) => writeText(key, text),
  subscribe(listener) {
    const unsubscribe = unsavedTexts.subscribe(listener);
    addEventListener('storage', listener);
    return () => {
      unsubscribe();
      removeEventListener('storage', listener);
    };
  },
});
