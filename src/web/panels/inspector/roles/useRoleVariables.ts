import type { ServerSlot } from '#engine/session/views/inspector';
import { describeRoleVariables } from '#engine/session/views/roleVariables';
import { getServerView } from '#engine/snapshot/serverView';
import { useSessionPart } from '../../../hooks/useSession.ts';
import { useProtocolTerms } from '../../../hooks/useVocabulary.ts';

/**
 * Returns a function that describes, as text, the values of a role's variables just after the event
 * `eventIndex`.
 */
export function useRoleVariables(
  { server, seq }: ServerSlot,
  eventIndex: number,
): (role: string) => string | null {
  const terms = useProtocolTerms();
  const snapshot = useSessionPart('record').snapshotAt(eventIndex);
  return (role) =>
    snapshot ? describeRoleVariables(role, getServerView(snapshot, server, seq), terms) : null;
}
