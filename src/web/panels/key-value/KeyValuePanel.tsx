import type { ReactElement } from 'react';
import { formatAddress } from '#simulator/address';
import { Panel } from '../../components/Panel';
import { useSession } from '../../hooks/useSession';
import { useProtocolTraits } from '../../hooks/useVocabulary';
import { ClientCallForm } from './ClientCallForm';
import { ClientTools } from './ClientTools';
import { RequestList } from './RequestList';
import { describeTarget } from './RequestOptionsMenu';
import { useRequestOptions } from './useRequestOptions';
import './keyValuePanel.css';

/** The client side of the key/value service. The log shows each server's store. */
export function KeyValuePanel(): ReactElement {
  const clientCount = useSession(({ snapshot }) => snapshot.world.clerks.length);
  const firstClient = useSession(({ snapshot }) => snapshot.world.clerks[0]?.address);
  const { hasLeader } = useProtocolTraits();
  const [options] = useRequestOptions();
  const title =
    firstClient !== undefined && clientCount === 1
      ? `Client ${formatAddress(firstClient)}`
      : 'Clients';
  return (
    <Panel name="Key/value" title={title} tools={<ClientTools />}>
      <div className="key-value">
        {clientCount > 0 && (
          <ClientCallForm>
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
