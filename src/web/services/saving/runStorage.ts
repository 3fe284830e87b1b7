import * as v from 'valibot';
import { parseStored, type SafeStorage } from '../safeStorage.ts';
import { RUN_PREFIX } from '../storage.ts';
import {
  contentSchema,
  isStoredDraft,
  type RunSummary,
  type SavedContent,
  type SavedRun,
  type StoredDraft,
  summarySchema,
} from './savedRun.ts';

const DRAFT_PREFIX = 'draft.';

/** A run in the version that a tab last read or wrote. Any other version on the device is another tab's. */
export interface Version {
  id: string;
  /** Null until it is stored. */
  revision: string | null;
}

/** A run is kept on the device, only until its tab is closed, or not even across a reload. */
export type Lifetime = 'device' | 'tab' | 'page';

/** What another tab has done to the stored run, of which this tab has its own version. */
export type Conflict = 'changed' | 'deleted';

/** The saved runs, attempts and drafts of all tabs, and this tab's own copies. */
export interface RunStorage {
  has(id: string): boolean;
  /** The version that the lists show: the device's, unless the device has refused a later one. */
  get(id: string): SavedRun | undefined;
  /** This tab's copy, or else the device's version. */
  getOwn(id: string): SavedRun | undefined;
  findConflict(version: Version): Conflict | null;
  /** The runs and attempts, most recently changed first. */
  listRuns(): readonly RunSummary[];
  listDrafts(): readonly StoredDraft[];
  /** What the device has refused. */
  listUnsaved(): readonly SavedRun[];
  /** Stores the next version, and moves `version` on to it. After a conflict, that gets a new id. */
  save(version: Version, content: SavedContent): Lifetime;
  /** Writes it on the device as it is, in place of any copy. Returns false if that is refused. */
  put(id: string, content: SavedContent): boolean;
  /** Writes this tab's copy, and returns false if that will not outlast a reload. */
  putInTab(id: string, content: SavedContent, isUnsaved?: boolean): boolean;
  /** Gives this tab a copy of that version, unless it has one or the device has another. */
  copyToTab(version: Version): void;
  remove(id: string): void;
  /** Removes this tab's other copies, except those that the device has refused. */
  keepCopies(ids: readonly (string | undefined)[]): void;
  /** Calls back when this tab has stored or removed a draft. */
  onDraftChange(listener: () => void): void;
}

const listKeys = (id: string): readonly string[] => [DRAFT_PREFIX + id, RUN_PREFIX + id];

/** The id of the run or draft that a key holds. Null for any other key. */
export const findRunId = (key: string): string | null =>
  /^(?:run|draft)\.(.+)/.exec(key)?.[1] ?? null;

/** A draft of an earlier release has no revision, and its time of change serves as one. */
const getRevision = ({ revision, editedAt }: Pick<SavedContent, 'revision' | 'editedAt'>) =>
  revision === undefined ? String(editedAt) : revision;

const newestFirst = (a: RunSummary, b: RunSummary): number => b.editedAt - a.editedAt;

function read(storage: SafeStorage, id: string): SavedRun | undefined {
  const texts = listKeys(id).map(storage.read);
  const { success, output } = v.safeParse(contentSchema, parseStored(texts[0] ?? texts[1] ?? null));
  return success ? { ...output, id, revision: getRevision(output), isSaved: true } : undefined;
}

/** Moves it between the keys of drafts and of runs, if it has become the other. */
function write(storage: SafeStorage, id: string, content: SavedContent | null): boolean {
  const key = content && (content.text === undefined ? RUN_PREFIX : DRAFT_PREFIX) + id;
  const json = JSON.stringify({ ...content, id: undefined, isSaved: undefined });
  if (key && !storage.write(key, json)) return false;
  for (const other of listKeys(id)) if (other !== key) storage.write(other, null);
  return true;
}

/**
 * Gives each run its own key on the device. The tab has its own copy of the open run and of those that
 * Undo leads to, so that nothing another tab does changes them. It also holds what the device has refused.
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

  /** Checks only what a list shows, since there may be thousands. */
  function summarize(id: string): readonly RunSummary[] {
    const run = parseStored(device.read(RUN_PREFIX + id));
    return v.is(summarySchema, run)
      ? [{ ...run, id, revision: getRevision(run), isSaved: true }]
      : [];
  }

  function findConflict({ id, revision }: Version): Conflict | null {
    const stored = read(device, id);
    if (stored) return stored.revision === revision ? null : 'changed';
    return revision === null || isUnsaved(id) ? null : 'deleted';
  }

  /** Makes a change to what the lists show, and tells the listeners if it concerns a draft. */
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

  const put = (id: string, content: SavedContent | null): boolean =>
    change(id, content, () => {
      const isSaved = write(device, id, content && { ...content, isUnsaved: undefined });
      if (isSaved || content === null) removeCopy(id);
      return isSaved;
    });

  return {
    has: (id) => isUnsaved(id) || listKeys(id).some((key) => device.read(key) !== null),
    get,
    getOwn: (id) => copies.get(id) ?? read(device, id),
    findConflict,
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
        version.id = newId();
      }
      const revision = newId();
      const isSaved = put(version.id, { ...content, revision });
      // A refused version keeps the revision of the one that it is to replace.
      if (isSaved || version.revision === null) version.revision = revision;
      const isInTab = putInTab(version.id, { ...content, revision: version.revision }, !isSaved);
      if (isSaved) return 'device';
      return isInTab ? 'tab' : 'page';
    },
    copyToTab({ id, revision }) {
      const stored = copies.get(id)?.revision === revision ? undefined : read(device, id);
      if (stored?.revision === revision) putInTab(id, stored);
    },
    remove: (id) => void put(id, null),
    keepCopies(ids) {
      for (const { id, isSaved } of copies.values())
        if (isSaved && !ids.includes(id)) removeCopy(id);
    },
    onDraftChange: (listener) => void draftListeners.push(listener),
  };
}
