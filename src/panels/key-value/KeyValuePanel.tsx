import { type ReactElement, useState } from 'react';
import { Panel } from '../../page/components/Panel';
import { usePageSession, useSession } from '../../page/hooks/useSession';
import { useProtocolTraits } from '../../page/hooks/useVocabulary';
import { formatAddress } from '../../sim/address';
import { addClient } from './addClient';
import { ClientCallForm } from './ClientCallForm';
import { RequestList } from './RequestList';
import { DEFAULT_REQUEST_OPTIONS, describeTarget, RequestOptionsMenu } from './RequestOptionsMenu';
import './keyValuePanel.css';

/** The client side of the key/value service. The log shows each server's store. */
export function KeyValuePanel(): ReactElement {
  const session = usePageSession();
  const clientCount = useSession(({ snapshot }) => snapshot.world.clerks.length);
  const firstClient = useSession(({ snapshot }) => snapshot.world.clerks[0]?.address);
  const serverCount = useSession(({ snapshot }) => snapshot.world.nodes.length);
  const { hasLeader } = useProtocolTraits();
  const [chosen, setChosen] = useState(DEFAULT_REQUEST_OPTIONS);
  // The choice may have been made for another cluster.
  const isPossible = (chosen.first ?? 0) <= serverCount && (chosen.only || !hasLeader);
  const options = isPossible ? chosen : { ...chosen, first: null, only: false };
  const title =
    firstClient !== undefined && clientCount === 1
      ? `Client ${formatAddress(firstClient)}`
      : 'Clients';
  const tools = (
    <div className="key-value-tools">
      <button
        type="button"
        className="button button-link"
        title="Add a client to this run"
        onClick={() => void addClient(session)}
      >
        + Client
      </button>
      <RequestOptionsMenu options={options} onChange={setChosen} />
    </div>
  );
  return (
    <Panel name="Key/value" title={title} tools={tools}>
      <div className="key-value">
        {clientCount > 0 && (
          <ClientCallForm options={options}>
            {options.first !== null && (
              <p className="key-value-note">To {describeTarget(options, hasLeader)}</p>
            )}
          </ClientCallForm>
        )}
        <RequestList />
      </div>
    </Panel>
  );
}
