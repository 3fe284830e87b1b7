import { createSandboxScenario } from '#engine/session/sandbox/newRun';
import { forgetPlaylistDraft } from '../course/playlistProgress.ts';
import type { TabStateStorage } from '../pageSession.ts';
import type { PageStores, Place } from '../url/place.ts';
import type { RunSaver } from './runSaver.ts';
import { isStoredDraft, type RunSummary } from './savedRun.ts';
import type { SavingEnvironment } from './savingEnvironment.ts';
import { listTabStateIds } from './tabState.ts';

/**
 * Identifies a saved run, exercise attempt or draft, in the revision that a list showed to the
 * user.
 */
type ListedRun = Pick<RunSummary, 'id' | 'revision' | 'kind'>;

/** The ways to delete a saved run. Apart from these, only `eraseEverything` removes one. */
export interface RunDeletion {
  /**
   * Deletes saved runs, exercise attempts or drafts from the device and from this tab. If one of
   * them is open, an empty run replaces it. A run that has changed since it was listed is not
   * deleted.
   * @returns a function that restores them, or null if nothing was deleted
   */
  deleteRuns(listed: readonly ListedRun[]): (() => void) | null;
  /**
   * Opens an empty run and deletes the run that was open. That run is kept if it is a draft, or if
   * another tab has changed it.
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

  /** Deletes the saved runs with these ids, and returns a function that restores them. */
  function remove(ids: readonly string[]): () => void {
    const [gone, open] = [new Set(ids), tracker.getOpen()];
    const isOpen = gone.has(open.id) || gone.has(drafts.store.getState().openId ?? '');
    if (isOpen && !storage.findConflict(open)) saver.saveRun();
    const deleted = ids.flatMap((id) => storage.get(id) ?? []);
    tabState.forget?.((text) => listTabStateIds(text, storage).some((id) => gone.has(id)));
    for (const id of isOpen ? [...ids, open.id] : ids) tracker.deletedIds.add(id);
    for (const id of ids) storage.remove(id);
    forgetPlaylistDraft(gone);
    if (isOpen) openEmptyRun();
    finishChange();
    return () => {
      for (const run of deleted) {
        tracker.deletedIds.delete(run.id);
        // If the id is in use again, as when another tab has saved its own unsaved copy, restore
        // the run under a new id.
        const id = storage.has(run.id) ? environment.newId() : run.id;
        if (!storage.put(id, run)) storage.putInTab(id, run, true);
      }
      finishChange();
      if (isOpen) void options.showRun(open.id);
    };
  }

  return {
    deleteRuns(listed) {
      const ids = listed.filter(isUpToDate).map(({ id }) => id);
      if (ids.length < listed.length) drafts.refresh();
      return ids.length > 0 ? remove(ids) : null;
    },
    startNewSession() {
      const open = tracker.getOpen();
      const isDraft =
        drafts.store.getState().openId !== null || isStoredDraft(storage.get(open.id));
      if (isDraft || storage.findConflict(open) === 'changed') openEmptyRun();
      else remove([open.id]);
      tracker.setReplaced([]);
    },
  };
}
