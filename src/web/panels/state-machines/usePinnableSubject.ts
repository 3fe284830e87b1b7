import { getPickedServer } from '#engine/session/views/subject';
import { usePickServer } from '../../hooks/usePickServer';
import { useSession } from '../../hooks/useSession';
import { useSubject } from '../../hooks/useSubject';
import type { DiscOptions } from '../inspector/roles/useDiscs';
import { useArrivedSubject } from './useArrivedSubject';

/** In the sandbox, a click on a disc pins its server, and a second click lets it go. */
export function usePinnableSubject(): DiscOptions {
  const subject = useArrivedSubject(useSubject());
  const picked = useSession(getPickedServer);
  const pick = usePickServer();
  return { subject, onPick: (server) => pick(server === picked ? null : server) };
}
