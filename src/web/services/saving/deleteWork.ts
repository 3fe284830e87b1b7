import { createStore } from 'zustand/vanilla';
import type { ActivePlaylist, PlaylistStore } from '#engine/session/lesson/playlistPlayer';
import { createSandboxScenario } from '#engine/session/sandbox/newRun';
import { forgetPlaylistDraft } from '../course/playlistProgress';
import type { SavedSessionStorage } from '../pageSession';
import { deviceStorage, retryUnsavedTexts, tabStorage, unsavedTexts } from '../storage';
import type { PageStores, Place } from '../url/place';
import type { WorkEnvironment } from './browserWork';
import { listSessionIds } from './storedSession';
import { isStoredDraft } from './storedWork';
import type { WorkSaver } from './workSaver';

/** Only these remove the user's work. */
export interface WorkDeletion {
  /**
   * Deletes runs, attempts or drafts from every key. If one is open, an empty run takes its place.
   * @returns a function that brings them back
   */
  deleteWork(ids: readonly string[]): () => void;
  /** Opens an empty run, and deletes the open one unless it is a draft or another tab has gone on with it. */
  startNewSession(): void;
  /** Removes all of the page's keys, and saves nothing more. The page must then be loaded anew. */
  eraseEverything(): void;
}

interface DeletionOptions {
  readonly page: PageStores;
  readonly saver: WorkSaver;
  readonly environment: WorkEnvironment;
  readonly lastSession: SavedSessionStorage;
  goTo(place: Place): Promise<void>;
  showRun(id: string): Promise<void>;
}

export function createWorkDeletion(options: DeletionOptions): WorkDeletion {
  const { page, saver, environment, lastSession } = options;
  const { works, drafts, layout } = page;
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
      if (work.id !== works.getOpen().id) storage.save({ ...work }, work);
    if (storage.listUnsaved().length > 0) saver.saveWork();
    works.setReplaced(works.getOpen().replaces);
    saver.publish();
  }

  function deleteWork(ids: readonly string[]): () => void {
    const [gone, open] = [new Set(ids), works.getOpen()];
    const isOpen = gone.has(open.id) || gone.has(drafts.store.getState().openId ?? '');
    if (isOpen) saver.saveWork();
    const deleted = ids.flatMap((id) => storage.get(id) ?? []);
    lastSession.forget?.((text) => listSessionIds(text, storage).some((id) => gone.has(id)), true);
    for (const id of isOpen ? [...ids, open.id] : ids) works.deletedIds.add(id);
    for (const id of ids) storage.remove(id);
    forgetPlaylistDraft(gone);
    if (isOpen) openEmptyRun();
    saveRefused();
    return () => {
      for (const work of deleted) {
        works.deletedIds.delete(work.id);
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
      listSessionIds(text, storage).some((one, i) => i > 0 && !storage.has(one));
    lastSession.forget?.(isCopy, false);
    works.setReplaced(works.getOpen().replaces);
  });

  return {
    deleteWork,
    startNewSession() {
      const { id, revision } = works.getOpen();
      const stored = storage.get(id);
      const isDraft = drafts.store.getState().openId !== null || isStoredDraft(stored);
      if (isDraft || (stored && stored.revision !== revision)) openEmptyRun();
      else deleteWork([id]);
      works.setReplaced([]);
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
  { storage, onStorageChange }: WorkEnvironment,
): PlaylistStore {
  const storable = createStore<ActivePlaylist | null>(() => null);
  const isDeleted = (deck: ActivePlaylist | null) => deck?.draftId && !storage.has(deck.draftId);
  order.subscribe((deck) => storable.setState(isDeleted(deck) ? null : deck, true));
  onStorageChange(() => isDeleted(order.getState()) && storable.setState(null, true));
  return storable;
}
