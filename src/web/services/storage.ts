import { createStore } from 'zustand/vanilla';

/** Browser storage that never throws. It may be missing, full or blocked, and then nothing is saved. */
export interface SafeStorage {
  /** The keys of this page, without their common prefix. Other pages may share its origin. */
  keys(): readonly string[];
  read(key: string): string | null;
  /** Null removes the key. @returns whether the storage took it */
  write(key: string, text: string | null): boolean;
}

export const KEY_PREFIX = 'paxoscope.';
export const RUN_PREFIX = 'run.';

function attempt<T>(action: () => T): T | undefined {
  try {
    return action();
  } catch {
    return undefined;
  }
}

/** Undefined if the text is missing or damaged. */
export const parseStored = (text: string | null): unknown => attempt(() => JSON.parse(text ?? ''));

/** @param getStorage a function, because even accessing a storage can throw */
export function createTabStorage(getStorage: () => Storage): SafeStorage {
  return {
    keys: () =>
      (
        attempt(() =>
          Array.from({ length: getStorage().length }, (_, i) => getStorage().key(i) ?? ''),
        ) ?? []
      )
        .filter((key) => key.startsWith(KEY_PREFIX))
        .map((key) => key.slice(KEY_PREFIX.length)),
    read: (key) => attempt(() => getStorage().getItem(KEY_PREFIX + key)) ?? null,
    write: (key, text) =>
      attempt(() => {
        if (text === null) getStorage().removeItem(KEY_PREFIX + key);
        else getStorage().setItem(KEY_PREFIX + key, text);
        return true;
      }) ?? false,
  };
}

/** Makes room for a refused text by dropping other runs' undo histories, the oldest first. Nothing else goes by itself. */
export function createDeviceStorage(getStorage: () => Storage): SafeStorage {
  const { keys, read, write } = createTabStorage(getStorage);
  const listWithoutHistories = (except: string) =>
    keys()
      .filter((key) => key.startsWith(RUN_PREFIX) && key !== except)
      .flatMap((key) => {
        const { history, ...run } = Object(parseStored(read(key)));
        return history ? [{ key, run }] : [];
      })
      .sort((a, b) => a.run.editedAt - b.run.editedAt);
  return {
    keys,
    read,
    write: (key, text) =>
      write(key, text) ||
      listWithoutHistories(key).some(
        (older) => write(older.key, JSON.stringify(older.run)) && write(key, text),
      ),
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
