import type { Snapshot } from '#engine/scenario/run';
import { useSession, useSessionPart } from '../../hooks/useSession.ts';
/** The state that a form acts on: the one after this event, or by default the cursor's. */
export function useSnapshotAt(eventIndex: number | undefined): Snapshot {
  const record = useSessionPart('record');
  const current = useSession(({ snapshot }) => snapshot);
  return eventIndex === undefined ? current : (record.snapshotAt(eventIndex) ?? current);
}
