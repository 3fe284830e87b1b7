import { useSession } from '../../page/hooks/useSession';
import type { StripSubject } from '../../session/views/stripSubject';
import { getPickedServer } from './pickedServer';
import { useCaptionSubject } from './useCaptionSubject';

/** The server that the user picked, or else the one that the caption is about. */
export function useSandboxSubject(): StripSubject {
  const followed = useCaptionSubject();
  const picked = useSession(getPickedServer);
  const currentSlot = useSession((state) => state.currentSlot);
  return picked === null ? followed : { ...followed, server: picked, seq: currentSlot };
}
