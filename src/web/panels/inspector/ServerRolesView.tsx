import { Check } from 'lucide-react';
import type { ReactNode } from 'react';
import { getLeaderView } from '#engine/snapshot/leaderView';
import { getServerState } from '#protocols/api/world';
import { getPresenter } from '#protocols/registry/presenters';
import { formatBallot } from '#protocols/shared/ballot';
import type {
  ExpandedAcceptor,
  ExpandedReplica,
  ExpandedRoles,
  QuorumProgress,
} from '#protocols/shared/expandedRoles';
import type { Leadership } from '#protocols/shared/leaderViewModels';
import { majoritySize } from '#protocols/shared/quorum';
import { pluralize } from '#protocols/shared/ruleText';
import { formatShortEntry } from '#protocols/shared/valueLabels';
import type { Address } from '#simulator/address';
import { formatAddress } from '#simulator/address';
import { useCommand } from '../../hooks/useCommand';
import { useSession } from '../../hooks/useSession';
import { useProtocolTerms } from '../../hooks/useVocabulary';
import './serverRolesView.css';

/** In a narrow panel the view is below the servers and may be out of sight. */
const bringIntoView = (element: HTMLElement | null) =>
  element?.scrollIntoView({ block: 'nearest' });

/** Shows one server's replica, leader and acceptor separately. */
export function ServerRolesView({ server }: { readonly server: Address }) {
  const snapshot = useSession((state) => state.snapshot);
  const slot = useSession((state) => state.getCurrentSlot());
  const fold = useCommand('fold');
  const { unfolding } = getPresenter(snapshot.protocol);
  const state = getServerState(snapshot.world, server);
  const roles = state && unfolding?.getRoles(state, slot);
  const { leadership } = getLeaderView(snapshot, server);
  const name = formatAddress(server);
  return (
    <section ref={bringIntoView} className="server-roles" aria-label={`${name}, role by role`}>
      <header>
        <b>{name}</b> unfolded
        <button type="button" className="button" title={fold.title} onClick={fold.perform}>
          Fold
        </button>
      </header>
      {roles ? (
        <>
          <Role name="Replica">{roles.replica && <Replica {...roles.replica} />}</Role>
          <Role name="Leader">
            {leadership && <Leader leadership={leadership} roles={roles} />}
          </Role>
          <Role name="Acceptor">
            {roles.acceptor && <Acceptor {...roles.acceptor} slot={slot} />}
          </Role>
        </>
      ) : (
        <p>
          It is down. Scout and commanders are gone with it; what its disk kept stands in the log.
        </p>
      )}
      <p className="server-roles-note">{unfolding?.note}</p>
    </section>
  );
}

function Role({ name, children }: { readonly name: string; readonly children: ReactNode }) {
  return (
    <section className="server-roles-role" aria-label={name} data-role={name}>
      <p className="server-roles-name">{name}</p>
      {children ?? <p className="server-roles-none">none on this server</p>}
    </section>
  );
}

function Replica({ applied, window, waiting }: ExpandedReplica) {
  const terms = useProtocolTerms();
  return (
    <>
      <p>
        {applied === 0 ? `nothing ${terms.applied} yet` : `${terms.applied} up to slot ${applied}`}
      </p>
      <p>
        {window
          ? `may propose in slots ${window[0]} to ${window[1]}`
          : 'the leader assigns the slots'}
        {waiting > 0 && `; ${waiting} waiting`}
      </p>
    </>
  );
}

/** Space is reserved for this many commanders. */
const MAX_COMMANDERS = 3;

function Leader({ leadership, roles }: { leadership: Leadership; roles: ExpandedRoles }) {
  const { scouts, commanders } = roles;
  const more = commanders.length - MAX_COMMANDERS;
  return (
    <>
      <p>{describeLeaderStatus(leadership)}</p>
      <ul className="server-roles-threads">
        {scouts.length === 0 && <EmptyItem name="Scout" what="the promises that it counts" />}
        {scouts.map((scout) => (
          <QuorumRequest key={scout.acceptors.join()} name="Scout" progress={scout}>
            promises for {formatBallot(scout.ballot)}
          </QuorumRequest>
        ))}
        {commanders.length === 0 && (
          <EmptyItem name="Commander" what="the acceptances of one slot" />
        )}
        {commanders.slice(0, MAX_COMMANDERS).map((one) => (
          <QuorumRequest key={one.slot} name="Commander" progress={one}>
            accepts in slot {one.slot}: <b>{formatShortEntry(one.value)}</b>
          </QuorumRequest>
        ))}
        {more > 0 && <li className="server-roles-none">and {more} more</li>}
      </ul>
    </>
  );
}

function describeLeaderStatus({ leaderStatus, own, believedLeader }: Leadership) {
  switch (leaderStatus) {
    case 'leading':
      return `leads with ${formatBallot(own)}`;
    case 'electing':
      return `is a candidate with ${formatBallot(own)}`;
    case 'backing off':
      return 'backs off before its next ballot';
    case 'following':
      return believedLeader === null
        ? 'knows of no leader'
        : `defers to ${formatAddress(believedLeader)}`;
  }
}

function EmptyItem({ name, what }: { readonly name: string; readonly what: string }) {
  return (
    <li className="server-roles-none">
      <b>{name}</b> {what}: none
    </li>
  );
}

/** A scout or commander, with the acceptors that have agreed so far. */
function QuorumRequest({
  name,
  progress: { acceptors, agreed },
  children,
}: {
  readonly name: string;
  readonly progress: QuorumProgress;
  readonly children: ReactNode;
}) {
  return (
    <li data-errand={name}>
      <span>
        <b>{name}</b> {children}
      </span>
      <span className="server-roles-count">
        {acceptors.map((acceptor) => {
          const hasAgreed = agreed.includes(acceptor);
          return (
            <span
              key={acceptor}
              className="server-roles-voter"
              data-agreed={hasAgreed}
              role="img"
              aria-label={`${formatAddress(acceptor)}: ${hasAgreed ? 'yes' : 'not yet'}`}
            >
              {formatAddress(acceptor)} {hasAgreed ? <Check /> : '…'}
            </span>
          );
        })}
        <small>needs {majoritySize(acceptors.length)}</small>
      </span>
    </li>
  );
}

function Acceptor({
  promised,
  vote,
  storedVotes,
  slot,
}: ExpandedAcceptor & { readonly slot: number }) {
  const terms = useProtocolTerms();
  return (
    <>
      <p>
        {promised ? `${terms.promised} ${formatBallot(promised)}` : `${terms.promised} nothing yet`}
      </p>
      <p>
        slot {slot}:{' '}
        {vote ? (
          <>
            {terms.accepted} <b>{formatShortEntry(vote.value)}</b> at {formatBallot(vote.ballot)}
          </>
        ) : (
          `${terms.accepted} nothing`
        )}
      </p>
      <p>keeps {pluralize(storedVotes, 'vote')} in all</p>
    </>
  );
}
