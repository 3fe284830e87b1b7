import type { Snapshot } from '#engine/scenario/run';
import { useSession, useSessionPart } from '../../hooks/useSession.ts';
/**
 * Returns the snapshot that a form acts on: the one after the event `eventIndex`, or the one at the
 * cursor if no event is given.
 */
export function useSnapshotAt(eventIndex: number | undefined): Snapshot {
  const record = useSessionPart('record');
  const current = useSession(({ snapshot }) => snapshot);
  return eventIndex === undefined ? current : (record.snapshotAt(eventIndex) ?? current);
}
