import type { ReactElement, ReactNode } from 'react';
import { useState } from 'react';
import { getPresenter } from '../../cluster/presenters';
import { useSession } from '../../page/hooks/useSession';
import { useProtocolTerms, useProtocolTraits } from '../../page/hooks/useVocabulary';
import { capitalize } from '../../paxos/protocolLabels';
import { formatServers } from '../../paxos/ruleText';
import { canCall } from '../../run/snapshot/obstacles';
import { getServerContext, getServerView } from '../../run/snapshot/serverView';
import { getForgettingRole } from '../../session/views/actingRoles';
import type { ServerSlot } from '../../session/views/inspector';
import { inspectServer } from '../../session/views/inspector';
import type { Address } from '../../sim/address';
import { formatAddress } from '../../sim/address';
import { DetailBlocks } from './DetailBlocks';

interface RoleDataProps {
  readonly subject: ServerSlot;
  readonly role: string;
}

/** The variables of one role, apart from those in the servers' table. */
export function RoleData({ subject, role }: RoleDataProps): ReactElement {
  const snapshot = useSession((state) => state.snapshot);
  const terms = useProtocolTerms();
  const [isOpen, setOpen] = useState(false);
  const { summary, roles } = inspectServer(snapshot, subject, terms);
  const blocks = roles.find((one) => one.role === role)?.blocks ?? [];
  // A second table above the servers' would crowd the panel, so it waits behind a click.
  const tableIndex = blocks.findIndex(({ kind }) => kind === 'table');
  const shown = tableIndex < 0 ? blocks : blocks.slice(0, tableIndex);
  const others = [...blocks.slice(shown.length), ...summary];
  const countsReplies = role === 'proposer' || role === 'leader';
  return (
    <div className="role-data">
      {role === getForgettingRole(snapshot.protocol) && <HeardProgress server={subject.server} />}
      {countsReplies && <Tally {...subject} />}
      <DetailBlocks blocks={shown} subject={subject} />
      {others.length > 0 && (
        <details open={isOpen} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
          <summary>All variables</summary>
          <DetailBlocks blocks={others} subject={subject} />
        </details>
      )}
    </div>
  );
}

/** The replies that have reached the server, which may be fewer than the acceptors have sent. */
function Tally({ server, seq }: ServerSlot): ReactNode {
  const snapshot = useSession((state) => state.snapshot);
  const { activity } = getServerView(snapshot, server, seq);
  if (!('replies' in activity) || activity.replies.length >= activity.needed) return null;
  const { phase, replies, needed } = activity;
  const senders = replies.length > 0 ? formatServers(replies) : 'nobody yet';
  return (
    <p>
      {`${phase === 1 ? 'Promises' : 'Votes'} received from ${senders}: `}
      <b>{`needs ${needed - replies.length} more`}</b>
    </p>
  );
}

/** How far this server knows each server to be, which limits what it may forget. */
function HeardProgress({ server }: { readonly server: Address }): ReactNode {
  const snapshot = useSession((state) => state.snapshot);
  const cluster = useSession(({ scenario }) => scenario.cluster);
  const { hasLeader } = useProtocolTraits();
  const { applied } = useProtocolTerms();
  const { log } = getPresenter(snapshot.protocol);
  const { heardProgress, blockers } = log.describeGarbageCollection(
    getServerContext(snapshot, server),
    cluster,
  );
  if (heardProgress.length === 0) return null;
  const lowest = Math.min(...heardProgress.map(({ slot }) => slot ?? -1));
  return (
    <table className="heard-progress">
      <thead>
        <tr>
          <td />
          {heardProgress.map((one) => (
            <th key={one.server} scope="col">
              {formatAddress(one.server)}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        <tr>
          <th scope="row">{`${hasLeader ? capitalize(applied) : 'Done'}, as ${formatAddress(server)} knows it`}</th>
          {heardProgress.map((one) => {
            const isHolder = blockers.includes(one.server) && (one.slot ?? -1) === lowest;
            const isFailure = isHolder && !canCall(snapshot.world, server, one.server);
            return (
              <td
                key={one.server}
                data-failure={isFailure}
              >{`${one.slot ?? (hasLeader ? 'none' : '−1')}${isHolder ? ' lowest' : ''}`}</td>
            );
          })}
        </tr>
      </tbody>
    </table>
  );
}
