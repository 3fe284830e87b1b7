/** Browser storage that never throws. It may be missing, full or blocked, and then nothing is saved. */
export interface SafeStorage {
  /** The keys of this page, without their common prefix. Other pages may share its origin. */
  keys(): readonly string[];
  read(key: string): string | null;
  /** Null removes the key. @returns whether the storage took it */
  write(key: string, text: string | null): boolean;
}

export const KEY_PREFIX = 'paxoscope.';

function attempt<T>(action: () => T): T | undefined {
  try {
    return action();
  } catch {
    return undefined;
  }
}

/** Undefined if the text is missing or damaged. */
export const parseStored = (
  text: string | null,
  reviver?: (name: string, value: unknown) => unknown,
): unknown => attempt(() => JSON.parse(text ?? '', reviver));

/** @param getStorage a function, because even accessing a storage can throw */
export function createSafeStorage(getStorage: () => Storage): SafeStorage {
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
