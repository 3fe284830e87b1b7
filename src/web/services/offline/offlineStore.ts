import { createStore } from 'zustand/vanilla';

interface OfflineState {
  /** Whether the service worker has stored every file. */
  readonly isAvailableOffline: boolean;
  /** Switches this tab to a newer build; null if there is none. */
  readonly applyUpdate: (() => void) | null;
}

export const offlineStore = createStore<OfflineState>(() => ({
  isAvailableOffline: false,
  applyUpdate: null,
}));
