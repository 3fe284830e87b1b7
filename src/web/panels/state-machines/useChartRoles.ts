import type { StripRole } from '#engine/session/views/stripRoles';
import type { StripSubject } from '#engine/session/views/subject';
import { useSession } from '../../hooks/useSession.ts';
import { useStripRoles } from './useStripRoles.ts';

export interface ChartRole extends StripRole {
  /** Its transition was taken before the events that the caption is about. */
  readonly isEarlier: boolean;
}

/** Like the strip's roles, but one that has not just moved keeps its last transition. */
export function useChartRoles(subject: StripSubject): readonly ChartRole[] {
  // Looking further back repeats many events, which would slow a playing run down.
  const isPlaying = useSession((state) => state.playing);
  const current = useStripRoles(subject);
  const earlier = useStripRoles(isPlaying ? null : { ...subject, firstEvent: 1 });
  return current.map((role) => {
    const last = role.main ? undefined : earlier.find(({ machine }) => machine === role.machine);
    return { ...(last ?? role), isEarlier: last !== undefined };
  });
}
