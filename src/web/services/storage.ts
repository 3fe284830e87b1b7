import { createStore } from 'zustand/vanilla';

import { isPageErased, noteDeviceWrite } from './erasure.ts';
import { createSafeStorage, parseStored, type SafeStorage } from './safeStorage.ts';

export const RUN_PREFIX = 'run.';

/** A storage that ignores the writes of a page from before Erase everything, which is about to leave. */
export function createTabStorage(getStorage: () => Storage): SafeStorage {
  const storage = createSafeStorage(getStorage);
  return { ...storage, write: (key, text) => isPageErased() || storage.write(key, text) };
}

/**
 * Makes room for a refused text by dropping other runs' undo histories, the oldest first. If the text
 * still does not fit, the histories are put back.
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

/** The texts that the device has refused, by their keys. They last until the page is closed. */
export const unsavedTexts = createStore<Readonly<Record<string, string>>>(() => ({}));

function writeText(key: string, text: string): void {
  const { [key]: _, ...others } = unsavedTexts.getState();
  const isSaved = text === (deviceStorage.read(key) ?? '') || deviceStorage.write(key, text);
  unsavedTexts.setState(isSaved ? others : { ...others, [key]: text }, true);
}

export function retryUnsavedTexts(): void {
  for (const [key, text] of Object.entries(unsavedTexts.getState())) writeText(key, text);
}

/** One value on the device, such as the progress. */
export interface StoredText {
  /** Read afresh each time, because other tabs change it. */
  read(): string;
  write(text: string): void;
  /** Follows this tab and the others. */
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
