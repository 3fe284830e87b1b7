import { useShallow } from 'zustand/react/shallow';
import type { Subject } from '#engine/session/views/subject';
import { getSubject } from '#engine/session/views/subject';
import { useSession } from './useSession.ts';
/**
 * Returns what the views should focus on: whatever the current caption is about, or else what the
 * user has selected.
 */
export function useSubject(): Subject {
  return useSession(useShallow(getSubject));
}
