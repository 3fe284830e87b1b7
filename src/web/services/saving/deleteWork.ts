import { createSandboxScenario } from '#engine/session/sandbox/newRun';
import { forgetPlaylistDraft } from '../course/playlistProgress';
import type { SavedSessionStorage } from '../pageSession';
import { deviceStorage, retryUnsavedTexts, tabStorage } from '../storage';
import type { PageStores, Place } from '../url/place';
import type { WorkEnvironment } from './browserWork';
import { listSessionIds } from './storedSession';
import type { WorkSaver } from './workSaver';

/** Only these remove the user's work. */
export interface WorkDeletion {
  /**
   * Deletes runs, attempts or drafts from every key. If one is open, an empty run takes its place.
   * @returns a function that brings them back
   */
  deleteWork(ids: readonly string[]): () => void;
  /** Opens an empty run, and deletes the open one unless it is a draft. */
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
        if (!storage.put(work.id, work)) storage.putInTab(work.id, work);
      }
      saveRefused();
      if (isOpen) void options.showRun(open.id);
    };
  }

  // This tab's session may have a copy of a draft that another tab has deleted.
  environment.onStorageChange((id) => {
    if (id !== null && storage.has(id)) return;
    const isCopy = (text: string): boolean => listSessionIds(text, storage)[1] === id;
    lastSession.forget?.(isCopy, false);
    works.setReplaced(works.getOpen().replaces);
  });

  return {
    deleteWork,
    startNewSession() {
      if (drafts.store.getState().openId === null) deleteWork([works.getOpen().id]);
      else openEmptyRun();
      works.setReplaced([]);
    },
    eraseEverything() {
      saver.stop();
      for (const one of [deviceStorage, tabStorage])
        for (const key of one.keys()) one.write(key, null);
    },
  };
}
