import { useSession } from '../../page/hooks/useSession';
import type { InstanceScope } from '../../session/selectors/inspector';
import { getLeaderView, getSlotView } from '../../session/selectors/leaderView';
import { CourseStateLists } from './CourseStateLists';
import { KvReplicaFacts } from './KvReplicaFacts';
import { MultiAcceptorFacts } from './MultiAcceptorFacts';
import { MultiLeaderFacts } from './MultiLeaderFacts';
import { MultiLogFacts } from './MultiLogFacts';
import { type RoleTab, RoleTabs } from './RoleTabs';

/**
 * A Multi-Paxos server: its state as the lecture slides list it, and its roles, each of which
 * covers all slots.
 */
export function MultiServerInspector({
  seat: { server, seq },
  tabResetKey,
}: {
  seat: InstanceScope;
  tabResetKey: string;
}) {
  const snapshot = useSession((state) => state.snapshot);
  const view = getLeaderView(snapshot, server);
  const slot = getSlotView(snapshot, server, seq);
  const roles: readonly RoleTab[] = [
    { role: 'leader', facts: <MultiLeaderFacts view={view} slot={slot} /> },
    { role: 'acceptor', facts: <MultiAcceptorFacts view={view} slot={slot} /> },
    { role: 'learner', facts: <MultiLogFacts view={view} slot={slot} /> },
    ...(snapshot.world.clerks.length > 0
      ? [{ role: 'service', facts: <KvReplicaFacts server={server} /> }]
      : []),
  ];
  return (
    <>
      <CourseStateLists view={view} focus={seq} />
      <RoleTabs seat={{ server, seq: null }} roles={roles} tabResetKey={tabResetKey} />
    </>
  );
}
