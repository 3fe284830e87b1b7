import { createStore } from 'zustand/vanilla';
import type { ActivePlaylist, PlaylistStore } from '#engine/session/lesson/playlistPlayer';
import { createSandboxScenario } from '#engine/session/sandbox/newRun';
import { forgetPlaylistDraft } from '../course/playlistProgress';
import type { TabStateStorage } from '../pageSession';
import { deviceStorage, retryUnsavedTexts, tabStorage, unsavedTexts } from '../storage';
import type { PageStores, Place } from '../url/place';
import type { RunSaver } from './runSaver';
import { isStoredDraft } from './savedRun';
import type { SavingEnvironment } from './savingEnvironment';
import { listTabStateIds } from './tabState';

/** Only these remove the user's work. */
export interface RunDeletion {
  /**
   * Deletes runs, attempts or drafts from every key. If one is open, an empty run takes its place.
   * @returns a function that brings them back
   */
  deleteRuns(ids: readonly string[]): () => void;
  /** Opens an empty run, and deletes the open one unless it is a draft or another tab has gone on with it. */
  startNewSession(): void;
  /** Removes all of the page's keys, and saves nothing more. The page must then be loaded anew. */
  eraseEverything(): void;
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

  /** The device may now have room for what it has refused. */
  function saveRefused(): void {
    retryUnsavedTexts();
    for (const work of storage.listUnsaved())
      if (work.id !== tracker.getOpen().id) storage.save({ ...work }, work);
    if (storage.listUnsaved().length > 0) saver.saveRun();
    tracker.setReplaced(tracker.getOpen().replaces);
    saver.publish();
  }

  function deleteRuns(ids: readonly string[]): () => void {
    const [gone, open] = [new Set(ids), tracker.getOpen()];
    const isOpen = gone.has(open.id) || gone.has(drafts.store.getState().openId ?? '');
    if (isOpen) saver.saveRun();
    const deleted = ids.flatMap((id) => storage.get(id) ?? []);
    tabState.forget?.((text) => listTabStateIds(text, storage).some((id) => gone.has(id)), true);
    for (const id of isOpen ? [...ids, open.id] : ids) tracker.deletedIds.add(id);
    for (const id of ids) storage.remove(id);
    forgetPlaylistDraft(gone);
    if (isOpen) openEmptyRun();
    saveRefused();
    return () => {
      for (const work of deleted) {
        tracker.deletedIds.delete(work.id);
        // Another tab may have gone on under its id.
        const id = storage.has(work.id) ? environment.newId() : work.id;
        if (!storage.put(id, work)) storage.putInTab(id, work);
      }
      saveRefused();
      if (isOpen) void options.showRun(open.id);
    };
  }

  // This tab's session may have a copy of a draft that another tab has deleted.
  environment.onStorageChange((id) => {
    if (id !== null && storage.has(id)) return;
    const isCopy = (text: string): boolean =>
      listTabStateIds(text, storage).some((one, i) => i > 0 && !storage.has(one));
    tabState.forget?.(isCopy, false);
    tracker.setReplaced(tracker.getOpen().replaces);
  });

  return {
    deleteRuns,
    startNewSession() {
      const { id, revision } = tracker.getOpen();
      const stored = storage.get(id);
      const isDraft = drafts.store.getState().openId !== null || isStoredDraft(stored);
      if (isDraft || (stored && stored.revision !== revision)) openEmptyRun();
      else deleteRuns([id]);
      tracker.setReplaced([]);
    },
    eraseEverything() {
      saver.stop();
      unsavedTexts.setState({}, true);
      for (const one of [deviceStorage, tabStorage])
        for (const key of one.keys()) one.write(key, null);
    },
  };
}

/** Follows the open deck, but has null for a playlist that another tab has deleted, so that no key keeps it. */
export function followStorableDeck(
  order: PlaylistStore,
  { storage, onStorageChange }: SavingEnvironment,
): PlaylistStore {
  const storable = createStore<ActivePlaylist | null>(() => null);
  const isDeleted = (deck: ActivePlaylist | null) => deck?.draftId && !storage.has(deck.draftId);
  order.subscribe((deck) => storable.setState(isDeleted(deck) ? null : deck, true));
  onStorageChange(() => isDeleted(order.getState()) && storable.setState(null, true));
  return storable;
}
