import { randomId } from '../browser';
import { createDraftStorage } from './draftStorage';
import type { DraftEnvironment } from './drafts';

/** Connects the drafts to the browser's storage, clock and page events. */
export function browserDrafts(): DraftEnvironment {
  let timer: ReturnType<typeof setTimeout> | undefined;
  return {
    storage: createDraftStorage(
      () => localStorage,
      () => sessionStorage,
    ),
    newId: randomId,
    now: () => Date.now(),
    debounce(callback, ms) {
      clearTimeout(timer);
      timer = setTimeout(callback, ms);
    },
    onStorageChange: (callback) => addEventListener('storage', callback),
    onLeave(callback) {
      addEventListener('beforeunload', (event) => callback() && event.preventDefault());
      addEventListener('pagehide', callback);
      document.addEventListener('visibilitychange', () => document.hidden && callback());
    },
  };
}
