import { createSandboxScenario } from '#engine/session/sandbox/newRun';
import { forgetPlaylistDraft } from '../course/playlistProgress.ts';
import type { TabStateStorage } from '../pageSession.ts';
import type { PageStores, Place } from '../url/place.ts';
import type { RunSaver } from './runSaver.ts';
import { isStoredDraft, type RunSummary, type SavedRun } from './savedRun.ts';
import type { SavingEnvironment } from './savingEnvironment.ts';
import { listTabStateIds } from './tabState.ts';

/**
 * Identifies a saved run, exercise attempt or draft, in the revision that a list showed to the
 * user.
 */
type ListedRun = Pick<RunSummary, 'id' | 'revision' | 'kind'>;

/** What deleting one row has removed from local storage, and from this tab. */
interface Removed {
  readonly id: string;
  readonly record: SavedRun | undefined;
  readonly own: SavedRun | undefined;
}

/** The ways to delete a saved run. Apart from these, only `eraseEverything` removes one. */
export interface RunDeletion {
  /**
   * Deletes the listed versions of runs, exercise attempts or drafts. If one of them is open, an
   * empty run replaces it. A run that has changed since it was listed is not deleted.
   * @returns a function that restores them, or null if nothing was deleted
   */
  deleteRuns(listed: readonly ListedRun[]): (() => void) | null;
  /** Deletes this tab's own version of a run, and leaves local storage as it is. */
  deleteOwnVersion(id: string): void;
  /**
   * Opens an empty run and deletes the run that was open. That run is kept if it is a draft, and so
   * is another tab's version of it.
   */
  startNewSession(): void;
}

interface DeletionOptions {
  readonly page: PageStores;
  readonly saver: RunSaver;
  readonly environment: SavingEnvironment;
  readonly tabState: TabStateStorage;
  goTo(place: Place): Promise<void>;
  showRun(id: string): Promise<void>;
}

export function createRunDeletion(options: DeletionOptions): RunDeletion {
  const { page, saver, environment, tabState } = options;
  const { tracker, drafts, layout } = page;
  const { storage } = environment;

  function openEmptyRun(): void {
    const shown = layout.getState().view;
    const view = shown === 'stage' ? 'sandbox' : shown;
    void options.goTo({ kind: 'scenario', scenario: createSandboxScenario(), id: null, view });
  }

  function finishChange(): void {
    saver.retryUnsaved();
    tracker.setReplaced(tracker.getOpen().replaces);
    saver.publish();
  }

  /**
   * Whether a listed run still exists and has not been changed by another tab, so that it may be
   * deleted. A newer revision from this tab is fine, because the open run can keep running behind
   * the list, as with *Keep sending*.
   */
  function isUpToDate({ id, revision, kind }: ListedRun): boolean {
    const [stored, open] = [storage.get(id), tracker.getOpen()];
    if (!stored || stored.revision === revision) return stored !== undefined;
    return id === open.id && stored.revision === open.revision && stored.kind === kind;
  }

  /** Whether the run with this id is open, or is the draft that is being presented. */
  const isShown = (id: string): boolean =>
    id === tracker.getOpen().id || id === drafts.store.getState().openId;

  /** Whether the version that the lists show under this id is the one on screen. */
  function isListedVersionShown(id: string): boolean {
    const open = tracker.getOpen();
    const conflict = id === open.id ? storage.findConflict(open) : saver.store.getState().conflict;
    return isShown(id) && (!conflict || storage.get(id)?.isSaved === false);
  }

  /** Removes this tab's own version of a run, so that neither saving nor Undo brings it back. */
  function dropOwnVersion(id: string): void {
    const open = tracker.getOpen();
    const runs = [...(isShown(id) ? [open] : []), ...open.replaces.filter((run) => run.id === id)];
    for (const run of runs) {
      // The id belongs to another version now, which is not deleted.
      if (run.id === id && storage.findConflict(run)) run.id = environment.newId();
      tracker.deletedIds.add(run.id);
    }
    storage.removeCopy(id);
  }

  /**
   * Deletes the version of a run that the lists show. If this tab or local storage has a different
   * version of that run, it stays.
   */
  function removeListed(id: string): Removed {
    const [listed, own] = [storage.get(id), storage.getOwn(id)];
    const isOwn = isShown(id) ? isListedVersionShown(id) : own?.revision === listed?.revision;
    // A refused version has the revision of the record that it was to replace.
    const record = listed && !storage.findConflict(listed) ? storage.getRecord(id) : undefined;
    if (isOwn) dropOwnVersion(id);
    if (record) storage.removeRecord(id);
    return { id, record, own: isOwn ? own : undefined };
  }

  /**
   * Puts a deleted run back, and returns its id. That is a new one if the former is in use again,
   * as when another tab has saved its own version.
   */
  function restore({ id: formerId, record, own }: Removed): string {
    tracker.deletedIds.delete(formerId);
    const id = storage.has(formerId) ? environment.newId() : formerId;
    // Storing the record removes this tab's copy, which may be another version.
    const copy = own ?? storage.getOwn(id);
    if (record && !storage.put(id, record)) {
      const unsavedId = copy === own ? id : environment.newId();
      storage.putInTab(unsavedId, { ...(own ?? record), hadRecord: false }, true);
      return unsavedId;
    }
    const hadRecord = id === formerId && copy?.hadRecord;
    if (copy) storage.putInTab(id, { ...copy, hadRecord }, !copy.isSaved);
    return id;
  }

  /** Deletes the saved runs with these ids, and returns a function that restores them. */
  function remove(ids: readonly string[]): () => void {
    saver.publish();
    const [gone, open] = [new Set(ids), tracker.getOpen()];
    const [openId, isOpen] = [open.id, ids.some(isListedVersionShown)];
    if (isOpen && !storage.findConflict(open)) saver.saveRun();
    tabState.forget?.((text) => listTabStateIds(text, storage).some((id) => gone.has(id)));
    const keepsShown = !isOpen && ids.some(isShown);
    forgetPlaylistDraft(gone);
    const removed = ids.map(removeListed);
    if (isOpen) openEmptyRun();
    if (keepsShown) saver.saveInTab();
    finishChange();
    return () => {
      const restoredIds = new Map(removed.map((one) => [one.id, restore(one)]));
      // A retry changes the revision, so it must come before the run is opened.
      saver.retryUnsaved();
      if (isOpen) void options.showRun(restoredIds.get(openId) ?? openId);
      finishChange();
    };
  }

  function deleteOwnVersion(id: string): void {
    const isOpen = isShown(id);
    dropOwnVersion(id);
    if (isOpen) openEmptyRun();
    finishChange();
  }

  return {
    deleteRuns(listed) {
      const ids = listed.filter(isUpToDate).map(({ id }) => id);
      if (ids.length < listed.length) drafts.refresh();
      return ids.length > 0 ? remove(ids) : null;
    },
    deleteOwnVersion,
    startNewSession() {
      const open = tracker.getOpen();
      const isDraft =
        drafts.store.getState().openId !== null || isStoredDraft(storage.get(open.id));
      if (isDraft) openEmptyRun();
      else if (storage.findConflict(open)) deleteOwnVersion(open.id);
      else remove([open.id]);
      tracker.setReplaced([]);
    },
  };
}
