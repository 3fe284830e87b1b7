import { useShallow } from 'zustand/react/shallow';
import { getCaptionSubject, type StripSubject } from '#engine/session/views/subject';
import { useSession } from '../../hooks/useSession.ts';

/**
 * Returns the server and the events that the current caption is about, in a run that has no slides.
 */
export function useCaptionSubject(): StripSubject {
  return useSession(useShallow(getCaptionSubject));
}
