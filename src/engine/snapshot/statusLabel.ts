import type { ServerStatus } from '#protocols/shared/viewModels';

/** Playback is paused, and a server is suspended. Files and accessible names keep the status itself. */
export const formatStatus = (status: ServerStatus): string =>
  status === 'paused' ? 'suspended' : status;
