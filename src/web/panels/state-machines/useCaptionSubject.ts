import { useShallow } from 'zustand/react/shallow';
import { getCaptionSubject, type StripSubject } from '#engine/session/views/subject';
import { useSession } from '../../hooks/useSession.ts';

/** The server and the events that the caption of a run without slides is about. */
export function useCaptionSubject(): StripSubject {
  return useSession(useShallow(getCaptionSubject));
}
