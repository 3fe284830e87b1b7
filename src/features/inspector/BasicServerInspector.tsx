import { useSession } from '../../page/hooks/useSession';
import { type InstanceScope, inspectBasicServer } from '../../session/selectors/inspector';
import { BasicLearnerFacts } from './BasicLearnerFacts';
import { BasicProposerFacts } from './BasicProposerFacts';
import { DoneMinFacts } from './DoneMinFacts';
import { KvReplicaFacts } from './KvReplicaFacts';
import { RegistersTable } from './RegistersTable';
import { type RoleTab, RoleTabs } from './RoleTabs';

/** A basic Paxos server in one instance: its registers and its roles. */
export function BasicServerInspector({
  seat,
  tabResetKey,
}: {
  seat: InstanceScope;
  tabResetKey: string;
}) {
  const snapshot = useSession((state) => state.snapshot);
  const report = inspectBasicServer(snapshot, seat);
  const roles: readonly RoleTab[] = [
    { role: 'proposer', facts: <BasicProposerFacts report={report.proposer} /> },
    { role: 'acceptor' },
    { role: 'learner', facts: <BasicLearnerFacts report={report} /> },
    { role: 'library', facts: <DoneMinFacts library={report.library} /> },
    // The key/value replica has no pseudocode. Its tab appears only if there are clerks.
    ...(snapshot.world.clerks.length > 0
      ? [{ role: 'replica', facts: <KvReplicaFacts server={seat.server} /> }]
      : []),
  ];
  return (
    <>
      <RegistersTable report={report} />
      <RoleTabs seat={seat} roles={roles} tabResetKey={tabResetKey} />
    </>
  );
}
