import * as v from 'valibot';
import { parseStored, type SafeStorage } from '../safeStorage.ts';
import { RUN_PREFIX } from '../storage.ts';
import {
  type Conflict,
  contentSchema,
  copyEntries,
  isStoredDraft,
  type RunSummary,
  type SavedContent,
  type SavedRun,
  type StoredDraft,
  summarySchema,
} from './savedRun.ts';
import { isIncluded } from './versionContents.ts';

const DRAFT_PREFIX = 'draft.';

/**
 * Identifies the version of a saved run that this tab last read or wrote. If local storage has a
 * different revision, another tab has changed the run.
 */
export interface Version extends Pick<SavedContent, 'ownSteps'> {
  id: string;
  /**
   * A token that changes with each saved version of the run. It is null until the run is first
   * stored.
   */
  revision: string | null;
}

/**
 * How long a saved run will be kept: permanently in local storage (`device`), until its tab is
 * closed (`tab`), or only until the page is reloaded (`page`).
 */
export type Lifetime = 'device' | 'tab' | 'page';

/**
 * Stores the saved runs, exercise attempts and drafts. They are kept in local storage, which all
 * tabs share and which the code calls the device. Each tab also keeps its own copies in session
 * storage.
 */
export interface RunStorage {
  has(id: string): boolean;
  /**
   * Returns the version of a saved run that the lists show. That is the one in local storage,
   * unless local storage has refused a later version from this tab.
   */
  get(id: string): SavedRun | undefined;
  /** Returns this tab's own copy of a saved run, or else the version in local storage. */
  getOwn(id: string): SavedRun | undefined;
  /** Returns the version of a saved run that is in local storage. */
  getRecord(id: string): SavedRun | undefined;
  findConflict(version: Version): Conflict | null;
  /**
   * Finds and marks the held versions. A version is held if this tab has the only copy of something
   * that the user made in it, because its record was changed or deleted. The copy then stays until
   * the user keeps or deletes it.
   * @param shownId the id of the run on screen. Any other run becomes held only if the user has
   *   worked on it in this tab and its record was changed, so deleting such a run leaves no copy.
   */
  findHeld(shownId: string): readonly SavedRun[];
  /**
   * Returns the saved runs and exercise attempts, without the drafts, most recently changed first.
   */
  listRuns(): readonly RunSummary[];
  listDrafts(): readonly StoredDraft[];
  /** Returns the runs that local storage has refused, which exist only in this tab. */
  listUnsaved(): readonly SavedRun[];
  /**
   * Stores the next version of a run, and updates `version` in place to refer to it. If another tab
   * has changed or deleted the run, it is stored under a new id.
   */
  save(version: Version, content: SavedContent): Lifetime;
  /**
   * Writes a run to local storage exactly as given, and removes this tab's copy of it. Returns
   * false if local storage refuses the write.
   */
  put(id: string, content: SavedContent): boolean;
  /**
   * Writes this tab's copy of a run. Returns false if session storage refuses it, so that the copy
   * will not survive a reload.
   */
  putInTab(id: string, content: SavedContent, isUnsaved?: boolean): boolean;
  /**
   * Copies this version of a run from local storage to this tab. It does nothing if the tab already
   * has that version, or if local storage has a different one.
   */
  copyToTab(version: Version): void;
  /** Removes a run from local storage, but not this tab's copy of it. */
  removeRecord(id: string): void;
  removeCopy(id: string): void;
  /**
   * Removes this tab's copies of all runs except those in `ids`, the held versions and those that
   * local storage has refused.
   */
  keepCopies(ids: readonly (string | undefined)[]): void;
  /** Calls back when this tab has stored or removed a draft. */
  onDraftChange(listener: () => void): void;
}

const listKeys = (id: string): readonly string[] => [DRAFT_PREFIX + id, RUN_PREFIX + id];

/** Returns the id of the run or draft that a storage key holds, or null for any other key. */
export const findRunId = (key: string): string | null =>
  /^(?:run|draft)\.(.+)/.exec(key)?.[1] ?? null;

/**
 * Returns the revision of a saved run. A draft from an earlier release has none, so the time of its
 * last edit serves as its revision.
 */
const getRevision = ({ revision, editedAt }: Pick<SavedContent, 'revision' | 'editedAt'>) =>
  revision === undefined ? String(editedAt) : revision;

/** Overrides that take the fields of a tab's own copy out of a run. */
const NO_COPY_FIELDS = Object.fromEntries(Object.keys(copyEntries).map((key) => [key, undefined]));

const newestFirst = (a: RunSummary, b: RunSummary): number => b.editedAt - a.editedAt;

function read(storage: SafeStorage, id: string): SavedRun | undefined {
  const texts = listKeys(id).map(storage.read);
  const { success, output } = v.safeParse(contentSchema, parseStored(texts[0] ?? texts[1] ?? null));
  return success ? { ...output, id, revision: getRevision(output), isSaved: true } : undefined;
}

/**
 * Writes a run or draft to a storage, or removes it if `content` is null. Runs and drafts have
 * different keys, so it also removes the old key if one has become the other. Returns false if the
 * write is refused.
 */
function write(storage: SafeStorage, id: string, content: SavedContent | null): boolean {
  const key = content && (content.text === undefined ? RUN_PREFIX : DRAFT_PREFIX) + id;
  const json = JSON.stringify({ ...content, id: undefined, isSaved: undefined });
  if (key && !storage.write(key, json)) return false;
  for (const other of listKeys(id)) if (other !== key) storage.write(other, null);
  return true;
}

/**
 * Creates the storage for saved runs, in which each run has its own key in local storage
 * (`device`). Session storage (`tab`) has this tab's own copies of the open run and of the runs
 * that Undo leads to, so that no other tab can change them. It also holds the runs that local
 * storage has refused.
 */
export function createRunStorage(
  device: SafeStorage,
  tab: SafeStorage,
  newId: () => string,
): RunStorage {
  const draftListeners: (() => void)[] = [];
  const copies = new Map<string, SavedRun>();
  for (const id of tab.keys().flatMap((key) => findRunId(key) ?? [])) {
    const copy = read(tab, id);
    // Release 3.0.0 kept a run that has a revision in the tab only if the device had refused it.
    if (copy) copies.set(id, { ...copy, isSaved: !(copy.isUnsaved ?? copy.revision !== null) });
  }

  const isUnsaved = (id: string): boolean => copies.get(id)?.isSaved === false;
  const get = (id: string) => (isUnsaved(id) ? copies.get(id) : read(device, id));
  const listUnsaved = () => [...copies.values()].filter(({ isSaved }) => !isSaved);

  const listOnDevice = (prefix: string): readonly string[] =>
    device
      .keys()
      .flatMap((key) => (key.startsWith(prefix) ? key.slice(prefix.length) : []))
      .filter((id) => !isUnsaved(id));

  /**
   * Reads the summary of a saved run for a list, or returns nothing if it is invalid. Only the
   * summary's fields are validated, because there may be thousands of runs.
   */
  function summarize(id: string): readonly RunSummary[] {
    const run = parseStored(device.read(RUN_PREFIX + id));
    return v.is(summarySchema, run)
      ? [{ ...run, id, revision: getRevision(run), isSaved: true }]
      : [];
  }

  function findConflict({ id, revision }: Version): Conflict | null {
    const stored = read(device, id);
    if (stored) return stored.revision === revision ? null : 'changed';
    const hasBeenStored = isUnsaved(id) ? copies.get(id)?.hadRecord : revision !== null;
    return hasBeenStored ? 'deleted' : null;
  }

  /**
   * Yields the records that may have everything of a version. Its own record comes first, because
   * that usually has. Older records are left out, because there may be thousands.
   */
  function* listSuccessors({ id, editedAt }: SavedRun): Generator<SavedRun> {
    const own = read(device, id);
    if (own) yield own;
    for (const other of device.keys().flatMap((key) => findRunId(key) ?? [])) {
      const record = other === id ? undefined : read(device, other);
      if (record && record.editedAt >= editedAt) yield record;
    }
  }

  /** Returns why a copy is held, or undefined if it is not. */
  function findReasonToHold(copy: SavedRun, isShown: boolean): Conflict | undefined {
    const conflict = copy.revision === null ? null : findConflict(copy);
    // A refused version is tried again, unless that would bring back a deleted run.
    if (!copy.isSaved) return conflict === 'deleted' ? conflict : undefined;
    const matters = isShown || copy.conflict || (conflict === 'changed' && copy.ownSteps);
    if (!conflict || !matters || isIncluded(copy, listSuccessors(copy))) return undefined;
    return conflict === 'deleted' ? (copy.conflict ?? conflict) : conflict;
  }

  function findHeld(shownId: string): readonly SavedRun[] {
    for (const copy of copies.values()) {
      const conflict = findReasonToHold(copy, copy.id === shownId);
      if (conflict !== copy.conflict) putInTab(copy.id, { ...copy, conflict }, !copy.isSaved);
    }
    return [...copies.values()].filter(({ conflict }) => conflict);
  }

  /**
   * Runs a write that changes the lists of saved runs, and then notifies the listeners if it
   * concerns a draft.
   */
  function change<T>(id: string, content: SavedContent | null, write: () => T): T {
    const isOfDraft =
      (content?.text ?? copies.get(id)?.text ?? device.read(DRAFT_PREFIX + id)) !== null;
    const result = write();
    if (isOfDraft) for (const listener of draftListeners) listener();
    return result;
  }

  function putInTab(id: string, content: SavedContent, isUnsaved = false): boolean {
    function writeCopy(): boolean {
      copies.set(id, { ...content, id, revision: getRevision(content), isSaved: !isUnsaved });
      if (write(tab, id, { ...content, isUnsaved })) return true;
      // After a reload, an older copy would hide the device's newer version.
      if (!isUnsaved) write(tab, id, null);
      return false;
    }
    return isUnsaved ? change(id, content, writeCopy) : writeCopy();
  }

  function removeCopy(id: string): void {
    if (copies.delete(id)) write(tab, id, null);
  }

  const put = (id: string, content: SavedContent): boolean =>
    change(id, content, () => {
      const isSaved = write(device, id, { ...content, ...NO_COPY_FIELDS });
      if (isSaved) removeCopy(id);
      return isSaved;
    });

  return {
    has: (id) => isUnsaved(id) || listKeys(id).some((key) => device.read(key) !== null),
    get,
    getOwn: (id) => copies.get(id) ?? read(device, id),
    getRecord: (id) => read(device, id),
    findConflict,
    findHeld,
    put,
    putInTab,
    listUnsaved,
    listRuns: () =>
      [
        ...listOnDevice(RUN_PREFIX).flatMap(summarize),
        ...listUnsaved().filter(({ text }) => text === undefined),
      ].sort(newestFirst),
    listDrafts: () =>
      [...listOnDevice(DRAFT_PREFIX).map(get), ...listUnsaved()]
        .filter(isStoredDraft)
        .sort(newestFirst),
    save(version, content) {
      if (findConflict(version)) {
        removeCopy(version.id);
        Object.assign(version, { id: newId(), revision: null, ownSteps: 'all' });
      }
      const revision = newId();
      const isSaved = put(version.id, { ...content, revision });
      // A refused version keeps the revision of the one that it is to replace.
      if (isSaved || version.revision === null) version.revision = revision;
      const copy = {
        ...content,
        ...NO_COPY_FIELDS,
        revision: version.revision,
        ownSteps: version.ownSteps,
        hadRecord: !isSaved && read(device, version.id) !== undefined,
      };
      const isInTab = putInTab(version.id, copy, !isSaved);
      if (isSaved) return 'device';
      return isInTab ? 'tab' : 'page';
    },
    copyToTab({ id, revision }) {
      const stored = copies.get(id)?.revision === revision ? undefined : read(device, id);
      if (stored?.revision === revision) putInTab(id, stored);
    },
    removeRecord: (id) => void change(id, null, () => write(device, id, null)),
    removeCopy: (id) => change(id, null, () => removeCopy(id)),
    keepCopies(ids) {
      for (const { id, isSaved, conflict } of copies.values())
        if (isSaved && !conflict && !ids.includes(id)) removeCopy(id);
    },
    onDraftChange: (listener) => void draftListeners.push(listener),
  };
}
