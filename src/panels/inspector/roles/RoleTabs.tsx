import { type ReactElement, type ReactNode, useId } from 'react';
import { getPresenter } from '../../../cluster/presenters';
import { getPseudocode } from '../../../cluster/pseudocode';
import { useSession, useSessionPart } from '../../../page/hooks/useSession';
import type { RolePseudocode } from '../../../paxos/pseudocode';
import {
  getFiredRules,
  getRoleInstance,
  getRuleRole,
} from '../../../session/history/branchRecords';
import { findLastActiveRole, type ServerSlot } from '../../../session/views/inspector';
import type { RoleView } from '../../../session/views/roleViews';
import { getTabPanelProps, TabBar } from '../../../ui/TabBar';
import { formatRole } from './statechartLabels';
import { useRoleViews } from './useRoleViews';
import './roleTabs.css';

export interface RoleChoice {
  readonly subject: ServerSlot;
  /** The event whose lines and transitions are marked. */
  readonly eventIndex: number;
  /** The user's choice of tab; null for the role that acted last. */
  readonly picked: string | null;
  onPick(role: string): void;
}

interface OpenRole {
  readonly group: RolePseudocode;
  /** Undefined for a role that is plain code, without a state machine. */
  readonly view: RoleView | undefined;
  /** The rules that the server's roles applied in the event. */
  readonly rules: readonly string[];
}

interface RoleTabsProps extends RoleChoice {
  children(open: OpenRole): ReactNode;
}

/** A tab for each role. The tabs are the same for all servers of a run. */
export function RoleTabs({
  subject,
  eventIndex,
  picked,
  onPick,
  children,
}: RoleTabsProps): ReactElement | null {
  const record = useSessionPart('record');
  const protocol = useSession(({ snapshot }) => snapshot.protocol);
  const cluster = useSession(({ scenario }) => scenario.cluster);
  const views = useRoleViews(subject, eventIndex);
  const prefix = useId();
  const { hasRole } = getPresenter(protocol);
  const groups = getPseudocode(protocol).filter(({ role }) => hasRole(role, cluster));
  const scope = { server: subject.server, seq: getRoleInstance(protocol, subject.seq) };
  const rules = getFiredRules(scope, eventIndex, record);
  const find = (wanted: string | null): RolePseudocode | undefined =>
    groups.find(({ role }) => role === wanted);
  const group = find(picked) ?? find(findLastActiveRole(scope, eventIndex, record)) ?? groups[0];
  if (!group) return null;
  const tabs = groups.map(({ role }) => ({
    id: role,
    label: (
      <>
        {formatRole(role)}
        {rules.some((rule) => getRuleRole(rule) === role) && (
          <span className="roles-acted" title="Acted in this event" aria-hidden="true" />
        )}
      </>
    ),
  }));
  const view = views.find(({ machine }) => machine.chart.role === group.role);
  return (
    <div className="roles">
      <TabBar name="Roles" prefix={prefix} tabs={tabs} open={group.role} onOpen={onPick} />
      <div className="roles-panel" {...getTabPanelProps(prefix, group.role)}>
        {children({ group, view, rules })}
      </div>
    </div>
  );
}
