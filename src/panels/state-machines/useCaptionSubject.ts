import { useShallow } from 'zustand/react/shallow';
import { useSession, useSessionPart } from '../../page/hooks/useSession';
import { getCaptionSubject, type StripSubject } from '../../session/views/subject';

/** The server and the events that the caption of a run without slides is about. */
export function useCaptionSubject(): StripSubject {
  const records = useSessionPart('record');
  return useSession(useShallow((state) => getCaptionSubject(state, records)));
}
