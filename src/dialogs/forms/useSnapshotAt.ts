import { useSession, useSessionPart } from '../../page/hooks/useSession';
import type { Snapshot } from '../../scenario/run';
/** The state that a form acts on: the one after this event, or by default the cursor's. */
export function useSnapshotAt(eventIndex: number | undefined): Snapshot {
  const record = useSessionPart('record');
  const current = useSession(({ snapshot }) => snapshot);
  return eventIndex === undefined ? current : (record.snapshotAt(eventIndex) ?? current);
}
