import type { Address } from '#simulator/address';
import { usePageSession } from './useSession.ts';

/**
 * Returns a function that selects a server for the whole session, as a click in the log does, so
 * that all panels show the same server. A selected slot stays selected.
 */
export function usePickServer(): (server: Address | null) => void {
  const { store, select } = usePageSession();
  return function pick(server) {
    if (server === null) return select(null);
    const { selection, getCurrentSlot } = store.getState();
    const keepsSlot = selection?.kind === 'cell' || selection?.kind === 'instance';
    select(
      keepsSlot ? { kind: 'cell', server, seq: getCurrentSlot() } : { kind: 'server', server },
    );
  };
}
