import type { StripSubject } from '../../session/views/subject';
import { useRoleVariables } from '../inspector/roles/useRoleVariables';
import './acceptorNote.css';

/** What the acceptor has promised and accepted, for the strip of the user's own run. */
export function useAcceptorNote(subject: StripSubject): string | null {
  return useRoleVariables(subject, subject.lastEvent)('acceptor');
}
