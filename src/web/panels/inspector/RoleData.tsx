import type { ReactElement, ReactNode } from 'react';
import type { Snapshot } from '#engine/scenario/run';
import { getForgettingRole } from '#engine/session/views/actingRoles';
import type { ServerSlot } from '#engine/session/views/inspector';
import { inspectServer } from '#engine/session/views/inspector';
import { getReplicaViews } from '#engine/snapshot/keyValue';
import { canCall } from '#engine/snapshot/obstacles';
import { getServerContext, getServerView } from '#engine/snapshot/serverView';
import type { Size } from '#lib/geometry';
import { getPresenter } from '#protocols/registry/presenters';
import { capitalize } from '#protocols/shared/protocolLabels';
import { formatServers } from '#protocols/shared/ruleText';
import type { Address } from '#simulator/address';
import { formatAddress } from '#simulator/address';
import { useSession } from '../../hooks/useSession.ts';
import { useProtocolTerms, useProtocolTraits } from '../../hooks/useVocabulary.ts';
import { DetailBlocks } from './DetailBlocks.tsx';
import { countFittingBlocks } from './fitBlocks.ts';

interface RoleDataProps {
  readonly subject: ServerSlot;
  readonly role: string;
  /**
   * The space available for the variables, in em. Those that do not fit are collapsed under *All
   * variables*.
   */
  readonly room: Size;
  readonly isOpen: boolean;
  onToggle(isOpen: boolean): void;
  /** A button to render on the last line, next to *All variables*. */
  readonly children: ReactNode;
}

/**
 * The heights of the table of other servers' progress and of the reply count, in em of the
 * Inspector's text. The table's values may wrap below the servers' names.
 */
const HEIGHTS = { heardProgress: 3, tally: 1.7 };

/**
 * Returns the height, in em, needed to show what the server has heard from others: their progress,
 * or its count of replies. The reader needs this data to follow the pseudo-code, so the pseudo-code
 * always leaves space for it.
 */
export function getHeardHeight(snapshot: Snapshot, subject: ServerSlot, role: string): number {
  if (role === getForgettingRole(snapshot.protocol)) return HEIGHTS.heardProgress;
  return findOpenTally(snapshot, subject, role) ? HEIGHTS.tally : 0;
}

/**
 * Shows the variables of one role on one server, except those that the *Servers* table already
 * shows.
 */
export function RoleData({
  subject,
  role,
  room,
  isOpen,
  onToggle,
  children,
}: RoleDataProps): ReactElement {
  const snapshot = useSession((state) => state.snapshot);
  const terms = useProtocolTerms();
  const { summary, roles } = inspectServer(snapshot, subject, terms);
  const blocks = roles.find((one) => one.role === role)?.blocks ?? [];
  const tally = findOpenTally(snapshot, subject, role);
  const hasStore = blocks.some(({ kind }) => kind === 'keyValue');
  const replicas = hasStore ? getReplicaViews(snapshot) : [];
  const keyCount = replicas.find(({ server }) => server === subject.server)?.entries.length ?? 0;
  const fitting = blocks.slice(0, countFittingBlocks(blocks, room, keyCount));
  // A warning about a bug is never collapsed.
  const shown = blocks.filter((block) => fitting.includes(block) || block.kind === 'bug');
  const others = [...blocks.filter((block) => !shown.includes(block)), ...summary];
  return (
    <div className="role-data">
      {role === getForgettingRole(snapshot.protocol) && <HeardProgress server={subject.server} />}
      {tally && <Tally {...tally} />}
      <DetailBlocks blocks={shown} subject={subject} />
      {children}
      {others.length > 0 && (
        <details open={isOpen} onToggle={({ currentTarget }) => onToggle(currentTarget.open)}>
          <summary>All variables</summary>
          <DetailBlocks blocks={others} subject={subject} />
        </details>
      )}
    </div>
  );
}

/**
 * A proposer's or leader's count of replies in a phase that still needs more. It counts the replies
 * that have arrived, which may be fewer than the acceptors have sent.
 */
interface OpenTally {
  readonly phase: number;
  readonly replies: readonly Address[];
  readonly needed: number;
}

function findOpenTally(
  snapshot: Snapshot,
  { server, seq }: ServerSlot,
  role: string,
): OpenTally | null {
  const countsReplies = role === 'proposer' || role === 'leader';
  if (!countsReplies) return null;
  const { activity } = getServerView(snapshot, server, seq);
  const needsMore = 'replies' in activity && activity.replies.length < activity.needed;
  return needsMore ? activity : null;
}

function Tally({ phase, replies, needed }: OpenTally): ReactElement {
  const senders = replies.length > 0 ? formatServers(replies) : 'nobody yet';
  return (
    <p>
      {`${phase === 1 ? 'Promises' : 'Votes'} received from ${senders}: `}
      <b>{`needs ${needed - replies.length} more`}</b>
    </p>
  );
}

/**
 * Shows how far each server has applied its log, as this server last heard. Those values limit
 * which slots this server may forget.
 */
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
      <tbody>
        <tr>
          <th scope="row">{`${formatAddress(server)} knows ${hasLeader ? capitalize(applied) : 'Done'}`}</th>
          {heardProgress.map((one) => {
            const isHolder = blockers.includes(one.server) && (one.slot ?? -1) === lowest;
            const isFailure = isHolder && !canCall(snapshot.world, server, one.server);
            return (
              <td key={one.server} data-failure={isFailure}>
                {`${formatAddress(one.server)} `}
                <b>{`${one.slot ?? (hasLeader ? 'none' : '−1')}${isHolder ? ' lowest' : ''}`}</b>
              </td>
            );
          })}
        </tr>
      </tbody>
    </table>
  );
}
