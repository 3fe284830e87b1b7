import type { ServerStatus } from '#protocols/shared/viewModels';

/**
 * Returns the word shown for a server's status. `paused` is shown as "suspended", because the UI
 * uses "paused" for playback. Files and accessible names keep the original status name.
 */
export const formatStatus = (status: ServerStatus): string =>
  status === 'paused' ? 'suspended' : status;
