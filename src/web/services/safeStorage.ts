/** Browser storage that never throws. It may be missing, full or blocked, and then nothing is saved. */
export interface SafeStorage {
  /**
   * Returns Paxoscope's keys in this storage, without their common prefix. Keys of other pages on
   * the same origin are left out.
   */
  keys(): readonly string[];
  read(key: string): string | null;
  /**
   * Stores the text under the key, or removes the key if `text` is null.
   * @returns whether the storage accepted the write
   */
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

/** Parses JSON from storage. Returns undefined if the text is missing or damaged. */
export const parseStored = (
  text: string | null,
  reviver?: (name: string, value: unknown) => unknown,
): unknown => attempt(() => JSON.parse(text ?? '', reviver));

/**
 * Wraps local or session storage so that it never throws.
 * @param getStorage returns the storage. It is a function because even accessing `localStorage` can
 *   throw.
 */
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
