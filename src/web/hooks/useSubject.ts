import { useShallow } from 'zustand/react/shallow';
import type { Subject } from '#engine/session/views/subject';
import { getSubject } from '#engine/session/views/subject';
import { useSession, useSessionPart } from './useSession';
/** What the caption is about, or else what the user has selected. */
export function useSubject(): Subject {
  const records = useSessionPart('record');
  return useSession(useShallow((state) => getSubject(state, records)));
}
