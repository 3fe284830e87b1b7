import { useSession } from '../../page/hooks/useSession';
import type { StripRole } from '../../session/queries/stripRoles';
import type { StripSubject } from '../../session/queries/stripSubject';
import { useStripRoles } from './useStripRoles';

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
  return current.map((role, index) => {
    const last = role.main ? undefined : earlier[index];
    return { ...(last ?? role), isEarlier: last !== undefined };
  });
}
