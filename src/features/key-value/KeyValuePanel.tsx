import { Panel } from '../../page/components/Panel';
import { ClientCallForm } from './ClientCallForm';
import { ReplicaTable } from './ReplicaTable';
import { RequestList } from './RequestList';
import './clientPanel.css';
import './keyValuePanel.css';

/** The key/value service: each replica's store and progress, and the clerks' calls. */
export function KeyValuePanel() {
  return (
    <Panel name="Key/value">
      <div className="kv">
        <ClientCallForm />
        <RequestList />
        <ReplicaTable />
      </div>
    </Panel>
  );
}
