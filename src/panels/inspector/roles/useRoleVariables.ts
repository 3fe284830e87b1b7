import { useSessionPart } from '../../../page/hooks/useSession';
import { useProtocolTerms } from '../../../page/hooks/useVocabulary';
import { getServerView } from '../../../run/snapshot/serverView';
import type { ServerSlot } from '../../../session/views/inspector';
import { describeRoleVariables } from '../../../session/views/roleVariables';

/** Returns a function that states the values of a role's variables just after the event. */
export function useRoleVariables(
  { server, seq }: ServerSlot,
  eventIndex: number,
): (role: string) => string | null {
  const terms = useProtocolTerms();
  const snapshot = useSessionPart('record').snapshotAt(eventIndex);
  return (role) =>
    snapshot ? describeRoleVariables(role, getServerView(snapshot, server, seq), terms) : null;
}
