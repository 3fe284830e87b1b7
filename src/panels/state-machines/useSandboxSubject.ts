import { useSession } from '../../page/hooks/useSession';
import type { StripSubject } from '../../session/queries/stripSubject';
import { getPickedServer } from './pickedServer';
import { useCaptionSubject } from './useCaptionSubject';

/** The server that the user picked, or else the one that the caption is about. */
export function useSandboxSubject(): StripSubject {
  const followed = useCaptionSubject();
  const picked = useSession(getPickedServer);
  const focus = useSession((state) => state.focus);
  return picked === null ? followed : { ...followed, server: picked, seq: focus };
}
