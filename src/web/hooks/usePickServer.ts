import type { Address } from '#simulator/address';
import { usePageSession } from './useSession.ts';

/** Picking a server selects it, as the log does, so the other panels show the same one. */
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
