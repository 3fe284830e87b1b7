import { useSessionPart } from '../../page/hooks/useSession';
import { useProtocolTerms } from '../../page/hooks/useVocabulary';
import { describeRoleVariables } from '../../session/queries/roleVariables';
import { getServerView } from '../../session/queries/serverView';
import type { StripSubject } from '../../session/queries/stripSubject';

/** The values of a role's variables, at the event that the strip shows. */
export function useRoleVariables(subject: StripSubject, role: string): string | null {
  const terms = useProtocolTerms();
  const snapshot = useSessionPart('record').snapshotAt(subject.lastEvent);
  if (!snapshot) return null;
  return describeRoleVariables(role, getServerView(snapshot, subject.server, subject.seq), terms);
}
