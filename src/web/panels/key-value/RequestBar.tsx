import { ChevronDown, List } from 'lucide-react';
import { Popover } from 'radix-ui';
import { memo, type ReactElement } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { SessionState } from '#engine/session/state/state';
import { type Address, formatAddress } from '#simulator/address';
import { useSession, useSessionPart } from '../../hooks/useSession';
import { ClientCallForm } from './ClientCallForm';
import { ClientTools } from './ClientTools';
import { RequestList } from './RequestList';
import { useRequestOptions } from './useRequestOptions';
import '../../design-system/menu.css';
import './requestBar.css';

/** The form and the latest answer. The earlier requests and the clients' tools are in a popover. */
export const RequestBar = memo(function RequestBar({
  isOnFrame = false,
}: {
  readonly isOnFrame?: boolean;
}): ReactElement {
  const [options] = useRequestOptions();
  const openForm = useSessionPart('openForm');
  const clients = useSession(
    useShallow(({ snapshot }) => snapshot.world.clerks.map(({ address }) => address)),
  );
  const runningTarget = useSession(findRunningTarget);
  return (
    <section className="request-bar" aria-label="Key/value">
      <Popover.Root>
        <Popover.Trigger
          className="button button-plain request-bar-more"
          title="Earlier requests, more clients, and where requests go"
        >
          <ClientLabel clients={clients} target={runningTarget ?? options.first} />
          <span className="visually-hidden"> Requests and clients</span>
          <ChevronDown size={14} aria-hidden="true" />
        </Popover.Trigger>
        <Popover.Portal>
          <Popover.Content
            className="menu request-popover"
            aria-label="Requests and clients"
            side={isOnFrame ? 'bottom' : 'top'}
            align="start"
            sideOffset={4}
            collisionPadding={8}
          >
            <div className="request-popover-head">
              <b>Requests</b>
              <ClientTools />
            </div>
            <RequestList />
            <Popover.Close
              className="button request-popover-workload"
              onClick={() => openForm({ kind: 'workload' })}
            >
              Send many requests…
            </Popover.Close>
          </Popover.Content>
        </Popover.Portal>
      </Popover.Root>
      <ClientCallForm isOnFrame={isOnFrame} />
      <RequestList isBrief />
    </section>
  );
});

/** A request that was sent to one server alone keeps trying it, whatever is chosen for later ones. */
function findRunningTarget({ snapshot: { world } }: SessionState): Address | undefined {
  if (world.nodes.length === 1) return undefined;
  const contexts = world.clerks.flatMap(({ state }) => state?.context ?? []);
  return contexts.find(({ operation, servers }) => operation && servers.length === 1)?.servers[0];
}

interface ClientLabelProps {
  readonly clients: readonly Address[];
  /** The running request's server, or else the one that the user has chosen for the next. */
  readonly target: Address | null;
}

/** With several clients, the form says which one sends. */
function ClientLabel({ clients, target }: ClientLabelProps): ReactElement {
  const onlyClient = clients.length === 1 ? clients[0] : undefined;
  return (
    <>
      <span className="request-bar-client">
        {onlyClient === undefined ? (
          <List size={16} aria-hidden="true" />
        ) : (
          formatAddress(onlyClient)
        )}
      </span>
      {target !== null && `→${formatAddress(target)}`}
    </>
  );
}
