import type { StripRole } from '#engine/session/views/stripRoles';
import type { StripSubject } from '#engine/session/views/subject';
import { useSession } from '../../hooks/useSession';
import { useSubjectSnapshot } from '../inspector/roles/useDiscs';
import { fillStripPlaces, type StripPlace } from './stripPlaces';
import { useStripRoles } from './useStripRoles';

export interface ChartRole extends StripRole, Pick<StripPlace, 'candidates'> {
  /** Its transition was taken before the events that the caption is about. */
  readonly isEarlier: boolean;
}

/**
 * Like the strip's roles, but one that has not just moved keeps its last transition.
 * @param hasRoomForAll otherwise a server with many roles has only those that the strip would show
 */
export function useChartRoles(subject: StripSubject, hasRoomForAll = true): readonly ChartRole[] {
  // Looking further back repeats many events, which would slow a playing run down.
  const isPlaying = useSession((state) => state.playing);
  const snapshot = useSubjectSnapshot(subject);
  const all = useStripRoles(subject);
  const current = hasRoomForAll
    ? all.map((shown) => ({ shown, candidates: [shown] }))
    : fillStripPlaces(all, snapshot, subject);
  const earlier = useStripRoles(isPlaying ? null : { ...subject, firstEvent: 1 });
  return current.map(({ shown: role, candidates }) => {
    const last = role.main ? undefined : earlier.find(({ machine }) => machine === role.machine);
    return { ...(last ?? role), candidates, isEarlier: last !== undefined };
  });
}
