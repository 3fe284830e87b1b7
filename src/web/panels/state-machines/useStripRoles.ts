import { getStripRoles, type StripRole } from '#engine/session/views/stripRoles';
import type { StripSubject } from '#engine/session/views/subject';
import { useSession, useSessionPart } from '../../hooks/useSession.ts';
import { describeTrigger } from './triggerWords.ts';

/**
 * Returns the state, last transition and reason of each role's state machine for the server in
 * `subject`. Returns an empty array if `subject` is null.
 */
export function useStripRoles(subject: StripSubject | null): readonly StripRole[] {
  // Another branch may have the same subject, so this subscribes to the whole snapshot.
  const { world } = useSession((state) => state.snapshot);
  const records = useSessionPart('record');
  const roles = subject ? getStripRoles(subject, records) : [];
  const hasBug = Boolean(world.broken?.length);
  return hasBug ? roles.map(withEventAsReason) : roles;
}

/**
 * Replaces the reason for a role's transition with a description of the event that triggered it. A
 * bug can change what a guard tests, so a reason such as "a majority accepted" could be false.
 */
function withEventAsReason(role: StripRole): StripRole {
  const { main, reason } = role;
  const text = main && describeTrigger(main.event);
  return { ...role, reason: reason && text ? { ...reason, text } : null };
}
