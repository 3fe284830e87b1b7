import { createStore } from 'zustand/vanilla';

interface OfflineState {
  /** Whether the service worker has stored every file. */
  readonly isAvailableOffline: boolean;
  /**
   * A function that switches this tab to a newer build of the app, or null if there is no newer
   * build.
   */
  readonly applyUpdate: (() => void) | null;
}

export const offlineStore = createStore<OfflineState>(() => ({
  isAvailableOffline: false,
  applyUpdate: null,
}));
