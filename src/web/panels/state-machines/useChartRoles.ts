import type { StripRole } from '#engine/session/views/stripRoles';
import type { StripSubject } from '#engine/session/views/subject';
import { useSession } from '../../hooks/useSession.ts';
import { useStripRoles } from './useStripRoles.ts';

export interface ChartRole extends StripRole {
  /** Whether the role's last transition was taken before the events that the caption is about. */
  readonly isEarlier: boolean;
}

/**
 * Returns the roles for the full statecharts. Unlike in `useStripRoles`, a role that has not just
 * taken a transition keeps its most recent one while the run is paused.
 */
export function useChartRoles(subject: StripSubject): readonly ChartRole[] {
  // Looking further back replays many events, which would slow down a playing run.
  const isPlaying = useSession((state) => state.playing);
  const current = useStripRoles(subject);
  const earlier = useStripRoles(isPlaying ? null : { ...subject, firstEvent: 1 });
  return current.map((role) => {
    const last = role.main ? undefined : earlier.find(({ machine }) => machine === role.machine);
    return { ...(last ?? role), isEarlier: last !== undefined };
  });
}
