import { usePickServer } from '../../page/hooks/usePickServer';
import { useSession } from '../../page/hooks/useSession';
import { useSubject } from '../../page/hooks/useSubject';
import { getPickedServer } from '../../session/views/subject';
import type { DiscOptions } from '../inspector/roles/useDiscs';
import { useArrivedSubject } from './useArrivedSubject';

/** In the sandbox, a click on a disc pins its server, and a second click lets it go. */
export function usePinnableSubject(): DiscOptions {
  const subject = useArrivedSubject(useSubject());
  const picked = useSession(getPickedServer);
  const pick = usePickServer();
  return { subject, onPick: (server) => pick(server === picked ? null : server) };
}
