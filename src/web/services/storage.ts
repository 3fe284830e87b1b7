/** Browser storage that never throws. It may be missing, full or blocked, and then nothing is saved. */
export interface SafeStorage {
  read(key: string): string | null;
  /** Null removes the key. @returns whether the storage took it */
  write(key: string, text: string | null): boolean;
}

const PREFIX = 'paxoscope.';

/** @param getStorage a function, because even accessing a storage can throw */
function createSafeStorage(getStorage: () => Storage): SafeStorage {
  return {
    read(key) {
      try {
        return getStorage().getItem(PREFIX + key);
      } catch {
        return null;
      }
    },
    write(key, text) {
      try {
        if (text === null) getStorage().removeItem(PREFIX + key);
        else getStorage().setItem(PREFIX + key, text);
        return true;
      } catch {
        return false;
      }
    },
  };
}

export const deviceStorage = createSafeStorage(() => localStorage);
export const tabStorage = createSafeStorage(() => sessionStorage);

/** One value on the device. While the storage refuses it, it lasts until the page is closed. */
export interface StoredText {
  /** Read afresh each time, because other tabs change it. */
  read(): string;
  write(text: string): void;
  /** Follows this tab and the others. */
  subscribe(listener: () => void): () => void;
}

export function createStoredText(key: string): StoredText {
  const listeners = new Set<() => void>();
  let unstored: string | null = null;
  return {
    read: () => unstored ?? deviceStorage.read(key) ?? '',
    write(text) {
      unstored = deviceStorage.write(key, text) ? null : text;
      for (const listener of listeners) listener();
    },
    subscribe(listener) {
      listeners.add(listener);
      addEventListener('storage', listener);
      return () => {
        listeners.delete(listener);
        removeEventListener('storage', listener);
      };
    },
  };
}
