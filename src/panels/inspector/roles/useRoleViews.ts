import { useSessionPart } from '../../../page/hooks/useSession';
import type { ServerSlot } from '../../../session/views/inspector';
import { getRoleViews, type RoleView } from '../../../session/views/roleViews';

/** A server's state machines just after an event of the current branch. */
export function useRoleViews(subject: ServerSlot, eventIndex: number): readonly RoleView[] {
  const records = useSessionPart('record');
  return getRoleViews(subject, { run: records.getCurrentRun().run, records, eventIndex });
}
