import * as v from 'valibot';
import { parseStored, RUN_PREFIX, type SafeStorage } from '../storage';
import {
  contentSchema,
  isStoredDraft,
  type RunSummary,
  type SavedContent,
  type SavedRun,
  type StoredDraft,
  summarySchema,
} from './savedRun';

const DRAFT_PREFIX = 'draft.';

/** A piece of work, in the version that a tab last read or wrote. Any other on the device is another tab's. */
export interface Version {
  id: string;
  /** Null until it is stored. */
  revision: string | null;
}

/** Work is kept on the device, only until its tab is closed, or not even across a reload. */
export type Lifetime = 'device' | 'tab' | 'page';

export interface RunStorage {
  has(id: string): boolean;
  get(id: string): SavedRun | undefined;
  /** The runs and attempts, most recently changed first. */
  listRuns(): readonly RunSummary[];
  listDrafts(): readonly StoredDraft[];
  /** The work that the device has refused. */
  listUnsaved(): readonly SavedRun[];
  /** Stores the next version, and moves `version` on to it. That gets a new id if another tab has made one. */
  save(version: Version, content: SavedContent): Lifetime;
  /** Writes it on the device as it is. Returns false if that is refused. */
  put(id: string, content: SavedContent): boolean;
  putInTab(id: string, content: SavedContent): boolean;
  remove(id: string): void;
  removeFromTab(id: string): void;
  /** Calls back when this tab has stored or removed a draft. */
  onDraftChange(listener: () => void): void;
}

const listKeys = (id: string): readonly string[] => [DRAFT_PREFIX + id, RUN_PREFIX + id];

/** The id of the work that a key holds. Null for any other key. */
export const findRunId = (key: string): string | null =>
  /^(?:run|draft)\.(.+)/.exec(key)?.[1] ?? null;

/** A draft of an earlier release has no revision, and its time of change serves as one. */
const getRevision = ({ revision, editedAt }: Pick<SavedContent, 'revision' | 'editedAt'>) =>
  revision === undefined ? String(editedAt) : revision;

const newestFirst = (a: RunSummary, b: RunSummary): number => b.editedAt - a.editedAt;

function read(storage: SafeStorage, id: string): SavedContent | undefined {
  const texts = listKeys(id).map(storage.read);
  const { success, output } = v.safeParse(contentSchema, parseStored(texts[0] ?? texts[1] ?? null));
  return success ? output : undefined;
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
 * Gives each piece of work its own key, so that two tabs never rewrite each other's. The tab holds
 * what the device has refused, and the runs without an action that Undo can bring back.
 */
export function createRunStorage(
  device: SafeStorage,
  tab: SafeStorage,
  newId: () => string,
): RunStorage {
  const draftListeners: (() => void)[] = [];
  const inTab = new Map<string, SavedContent>();
  for (const id of tab.keys().flatMap((key) => findRunId(key) ?? [])) {
    const content = read(tab, id);
    if (content) inTab.set(id, content);
  }

  function get(id: string): SavedRun | undefined {
    const content = inTab.get(id) ?? read(device, id);
    return content && { ...content, id, revision: getRevision(content), isSaved: !inTab.has(id) };
  }

  const listOnDevice = (prefix: string): readonly string[] =>
    device
      .keys()
      .flatMap((key) => (key.startsWith(prefix) ? key.slice(prefix.length) : []))
      .filter((id) => !inTab.has(id));

  const listUnsaved = (): readonly SavedRun[] =>
    [...inTab.keys()].flatMap((id) => get(id) ?? []).filter(({ revision }) => revision !== null);

  /** Checks only what a list shows, since there may be thousands. */
  function summarize(id: string): readonly RunSummary[] {
    const run = parseStored(device.read(RUN_PREFIX + id));
    return v.is(summarySchema, run)
      ? [{ ...run, id, revision: getRevision(run), isSaved: true }]
      : [];
  }

  function change<T>(id: string, content: SavedContent | null, write: () => T): T {
    const isOfDraft =
      (content?.text ?? inTab.get(id)?.text ?? device.read(DRAFT_PREFIX + id)) !== null;
    const result = write();
    if (isOfDraft) for (const listener of draftListeners) listener();
    return result;
  }

  const putInTab = (id: string, content: SavedContent): boolean =>
    change(id, content, () => {
      inTab.set(id, content);
      return write(tab, id, content);
    });

  function removeFromTab(id: string): void {
    if (inTab.delete(id)) write(tab, id, null);
  }

  const put = (id: string, content: SavedContent | null): boolean =>
    change(id, content, () => {
      const isSaved = write(device, id, content);
      if (isSaved) removeFromTab(id);
      return isSaved;
    });

  return {
    has: (id) => inTab.has(id) || listKeys(id).some((key) => device.read(key) !== null),
    get,
    put,
    putInTab,
    removeFromTab,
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
      const stored = read(device, version.id);
      if (stored && getRevision(stored) !== version.revision) {
        removeFromTab(version.id);
        version.id = newId();
      }
      const revision = newId();
      const isSaved = put(version.id, { ...content, revision });
      // A refused version keeps the revision of the one that it is to replace.
      if (isSaved || version.revision === null) version.revision = revision;
      if (isSaved) return 'device';
      return putInTab(version.id, { ...content, revision: version.revision }) ? 'tab' : 'page';
    },
    remove: (id) => void put(id, null),
    onDraftChange: (listener) => void draftListeners.push(listener),
  };
}
