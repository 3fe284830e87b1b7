import { getPickedServer } from '#engine/session/views/subject';
import { usePickServer } from '../../hooks/usePickServer.ts';
import { useSession } from '../../hooks/useSession.ts';
import { useSubject } from '../../hooks/useSubject.ts';
import type { DiscOptions } from '../inspector/roles/useDiscs.ts';
import { useArrivedSubject } from './useArrivedSubject.ts';

/**
 * Returns the server that the sandbox's state machines follow, and a click handler for the servers'
 * badges. A click pins that server, and a second click unpins it.
 */
export function usePinnableSubject(): DiscOptions {
  const subject = useArrivedSubject(useSubject());
  const picked = useSession(getPickedServer);
  const pick = usePickServer();
  return { subject, onPick: (server) => pick(server === picked ? null : server) };
}
