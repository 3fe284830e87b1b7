import type { ReactElement } from 'react';
import { findRoleServer, getRoleCode, listActingRoles } from '#engine/session/views/roleStep';
import { getSubject, type Subject } from '#engine/session/views/subject';
import { usePickServer } from '../../hooks/usePickServer.ts';
import { usePageSession, useSession } from '../../hooks/useSession.ts';
import { useProtocolTerms } from '../../hooks/useVocabulary.ts';
import { formatRole } from './roles/statechartLabels.ts';

/** Shorter button labels for some roles. PMMC's role buttons need them to fit on one row. */
const SHORT_LABELS: Readonly<Record<string, string>> = { service: 'Store' };

/**
 * Renders a button for each role. Clicking one shows that role's last step in the inspected slot,
 * without changing the playback position.
 */
export function RoleButtons({ subject }: { readonly subject: Subject }): ReactElement {
  const { record, store, select, pickRole } = usePageSession();
  const pickServer = usePickServer();
  const { position } = useProtocolTerms();
  const cluster = useSession(({ scenario }) => scenario.cluster);
  const acting = listActingRoles(subject, record, cluster);
  const { seq } = subject;

  function show(role: string): void {
    const server = findRoleServer(subject, role, record, cluster);
    if (server !== subject.server) {
      pickServer(server);
      // A pinned server follows the run's current slot, which need not be the caption's.
      const hasLeftSlot = getSubject(store.getState()).seq !== seq;
      if (hasLeftSlot) select({ kind: 'cell', server, seq });
    }
    pickRole(role);
  }

  return (
    <div className="role-buttons">
      {getRoleCode(cluster).map(({ role }) => (
        <button
          key={role}
          type="button"
          aria-pressed={role === subject.role}
          data-acting={acting.includes(role)}
          title={
            acting.includes(role)
              ? 'It ran in this step'
              : `Show its last step in ${position} ${seq}`
          }
          onClick={() => show(role)}
        >
          {SHORT_LABELS[role] ?? formatRole(role)}
        </button>
      ))}
    </div>
  );
}
