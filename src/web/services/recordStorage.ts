import * as v from 'valibot';

export interface RecordContent {
  /** Milliseconds since 1970. */
  readonly editedAt: number;
}

export type StoredRecord<T> = T & {
  readonly id: string;
  /** False if it is not in local storage: it then lasts only as long as this tab. */
  readonly isSaved: boolean;
};

/** The record that a tab saves to. */
export interface RecordTarget {
  id: string;
  /** The revision that this tab last read or wrote. Any other in the storage is another tab's work. */
  revision: string | null;
}

/** Where records are kept. The storages are functions because even accessing one can throw. */
export interface RecordPlaces {
  local(): Storage;
  tab(): Storage;
  newId(): string;
}

export interface RecordKind<T> {
  /** The start of each record's key. */
  readonly prefix: string;
  readonly schema: v.GenericSchema<unknown, T>;
  /** Equal for two records of which either can take the other's place. */
  getRevision(content: T): string;
}

export interface RecordStorage<T> {
  /** Most recently edited first. */
  list(): readonly StoredRecord<T>[];
  get(id: string): StoredRecord<T> | undefined;
  /** @returns whether the record will outlast this tab */
  put(id: string, content: T): boolean;
  putInTab(id: string, content: T): void;
  /**
   * Saves without losing a stored version. The target gets a new id if another tab has changed its
   * record, or if the storage has no room for the new revision.
   */
  save(target: RecordTarget, content: T): { readonly isSaved: boolean; readonly isForked: boolean };
  remove(id: string): void;
}

/**
 * Stores each draft or run under its own key, so that two tabs never rewrite each other's. A record
 * that local storage refuses stays in memory and, if possible, in session storage, which survives a reload.
 */
export function createRecordStorage<T extends RecordContent>(
  { prefix, schema, getRevision }: RecordKind<T>,
  { local, tab, newId }: RecordPlaces,
): RecordStorage<T> {
  function listIds(storage: () => Storage): readonly string[] {
    const keys = attempt(() =>
      Array.from({ length: storage().length }, (_, i) => storage().key(i)),
    );
    return (keys ?? []).flatMap((key) => (key?.startsWith(prefix) ? key.slice(prefix.length) : []));
  }

  const read = (storage: () => Storage, id: string): T | undefined =>
    attempt(() => v.parse(schema, JSON.parse(storage().getItem(prefix + id) ?? '')));

  function write(storage: () => Storage, id: string, content: T): boolean {
    const json = JSON.stringify({ ...content, id: undefined, isSaved: undefined });
    const isWritten = attempt(() => {
      storage().setItem(prefix + id, json);
      return true;
    });
    return isWritten ?? false;
  }

  const unsaved = new Map(listIds(tab).map((id) => [id, read(tab, id)]));

  function get(id: string): StoredRecord<T> | undefined {
    const saved = read(local, id);
    const content = saved ?? unsaved.get(id);
    return content && { ...content, id, isSaved: saved !== undefined };
  }

  function putInTab(id: string, content: T): void {
    unsaved.set(id, content);
    write(tab, id, content);
  }

  function removeFromTab(id: string): void {
    if (unsaved.delete(id)) attempt(() => tab().removeItem(prefix + id));
  }

  function put(id: string, content: T): boolean {
    const isSaved = write(local, id, content);
    if (isSaved) removeFromTab(id);
    else if (!read(local, id)) putInTab(id, content);
    return isSaved;
  }

  return {
    get,
    put,
    putInTab,
    list: () =>
      [...new Set([...listIds(local), ...unsaved.keys()])]
        .flatMap((id) => get(id) ?? [])
        .sort((a, b) => b.editedAt - a.editedAt),
    save(target, content) {
      const [stored, revision] = [get(target.id), getRevision(content)];
      const isSame = stored !== undefined && getRevision(stored) === revision;
      const isForked = stored !== undefined && !isSame && getRevision(stored) !== target.revision;
      // This tab has only looked at a version that the other has gone on from.
      if (isForked && revision === target.revision) return { isSaved: true, isForked: false };
      if (isForked) target.id = newId();
      target.revision = revision;
      if (put(target.id, isSame ? { ...content, editedAt: stored.editedAt } : content))
        return { isSaved: true, isForked };
      if (!stored?.isSaved || isForked) return { isSaved: false, isForked };
      if (isSame) return { isSaved: true, isForked };
      target.id = newId();
      return { isSaved: put(target.id, content), isForked };
    },
    remove(id) {
      attempt(() => local().removeItem(prefix + id));
      removeFromTab(id);
    },
  };
}

function attempt<T>(action: () => T): T | undefined {
  try {
    return action();
  } catch {
    return undefined;
  }
}
