import { usePageSession } from '../../page/hooks/useSession';
import type { SessionState } from '../../session/state/state';
import type { Address } from '../../sim/address';
import { findServer } from '../../sim/world';

/** The server whose machines the user wants to see. A selected client has none. */
export function getPickedServer({ selection, snapshot }: SessionState): Address | null {
  const selected = selection && 'server' in selection ? selection.server : null;
  return selected !== null && findServer(snapshot.world, selected) ? selected : null;
}

/** Picking a server selects it, as the log does, so the other panels show the same one. */
export function usePickServer(): (server: Address | null) => void {
  const { store, select } = usePageSession();
  return function pick(server) {
    if (server === null) return select(null);
    const { selection, currentSlot } = store.getState();
    const keepsSlot = selection?.kind === 'cell' || selection?.kind === 'instance';
    select(keepsSlot ? { kind: 'cell', server, seq: currentSlot } : { kind: 'server', server });
  };
}
