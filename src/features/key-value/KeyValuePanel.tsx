import { Panel } from '../../page/components/Panel';
import { ClerkList } from './ClerkList';
import { ClientCallForm } from './ClientCallForm';
import { ReplicaTable } from './ReplicaTable';
import './keyValuePanel.css';

/** The key/value service: each replica's store and progress, and the clerks' calls. */
export function KeyValuePanel() {
  return (
    <Panel name="Key/value">
      <div className="kv">
        <ReplicaTable />
        <ClerkList />
        <ClientCallForm />
      </div>
    </Panel>
  );
}
