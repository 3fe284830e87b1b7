import type { StripRole } from '#engine/session/views/stripRoles';
import type { StripSubject } from '#engine/session/views/subject';
import { useSession } from '../../hooks/useSession.ts';
import { useStripRoles } from './useStripRoles.ts';

export interface ChartRole extends StripRole {
  /** Whether the role's last transition was taken before the events that the caption is about. */
  readonly isEarlier: boolean;
}

/**
 * Returns each role's state and last transition for the full statecharts. While the run is paused,
 * a role that has not just taken a transition shows its most recent one, which `useStripRoles`
 * would leave out.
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
