import type { ReactElement } from 'react';
import { usePageSession } from '../../hooks/useSession';
import { addClient } from './addClient';
import { RequestOptionsMenu } from './RequestOptionsMenu';

/** Adds a client, and chooses how requests are sent. */
export function ClientTools(): ReactElement {
  const session = usePageSession();
  return (
    <div className="key-value-tools">
      <button
        type="button"
        className="button button-link"
        title="Add a client to this run"
        onClick={() => void addClient(session)}
      >
        + Client
      </button>
      <RequestOptionsMenu />
    </div>
  );
}
