import { randomId } from '../browser';
import { createRecordStorage } from '../recordStorage';
import { RUNS } from '../saving/runStorage';
import { DRAFTS } from './draftStorage';
import type { DraftEnvironment } from './drafts';

/** Connects the drafts to the browser's storage, clock and page events. */
export function browserDrafts(): DraftEnvironment {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const places = { local: () => localStorage, tab: () => sessionStorage, newId: randomId };
  return {
    storage: createRecordStorage(DRAFTS, places),
    runStorage: createRecordStorage(RUNS, places),
    newId: randomId,
    now: () => Date.now(),
    debounce(callback, ms) {
      clearTimeout(timer);
      timer = setTimeout(callback, ms);
    },
    onStorageChange(callback) {
      // Answering any other key would make two idle tabs save in turn.
      addEventListener('storage', ({ key }) => key?.startsWith(DRAFTS.prefix) && callback());
    },
    onLeave(callback) {
      addEventListener('beforeunload', (event) => callback() && event.preventDefault());
      addEventListener('pagehide', callback);
      document.addEventListener('visibilitychange', () => document.hidden && callback());
    },
  };
}
