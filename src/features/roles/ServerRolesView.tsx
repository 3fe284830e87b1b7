import { Check } from 'lucide-react';
import type { CSSProperties, ReactNode } from 'react';
import type { ProtocolName } from '../../cluster/settings';
import { useCommand } from '../../page/hooks/useCommand';
import { useSession } from '../../page/hooks/useSession';
import { useProtocolTerms } from '../../page/hooks/useVocabulary';
import { formatBallot } from '../../paxos/ballot';
import { formatShortEntry } from '../../paxos/valueLabels';
import {
  getUnfoldedRoles,
  type QuorumProgress,
  type UnfoldedAcceptor,
  type UnfoldedLeader,
  type UnfoldedReplica,
} from '../../session/selectors/unfoldedRoles';
import type { Address } from '../../sim/address';
import { formatAddress } from '../../sim/address';
import './serverRolesView.css';

/** How each protocol maps onto this diagram. */
const PROTOCOL_NOTES: Readonly<Record<ProtocolName, string>> = {
  basic: '',
  multi: 'In the lab one server is all of this. What it counts are fields of its leader.',
  pmmc: 'In PMMC each of these is a machine of its own, and could live on another server.',
};

/** In a narrow panel the view is below the servers and may be out of sight. */
const bringIntoView = (element: HTMLElement | null) =>
  element?.scrollIntoView({ block: 'nearest' });

/** Shows one server's replica, leader and acceptor separately. */
export function ServerRolesView({ server }: { readonly server: Address }) {
  const snapshot = useSession((state) => state.snapshot);
  const slot = useSession((state) => state.focus);
  const fold = useCommand('fold');
  const roles = getUnfoldedRoles(snapshot, server, slot);
  const name = formatAddress(server);
  return (
    <section
      ref={bringIntoView}
      className="unfolded"
      aria-label={`${name} with its roles apart`}
      style={{ '--edge': `var(--server-${server})` } as CSSProperties}
    >
      <header>
        <b>{name}</b> unfolded
        <button type="button" className="button" title={fold.title} onClick={fold.perform}>
          Fold
        </button>
      </header>
      {roles ? (
        <>
          <Role name="Replica">{roles.replica && <Replica {...roles.replica} />}</Role>
          <Role name="Leader">{roles.leader && <Leader {...roles.leader} />}</Role>
          <Role name="Acceptor">
            {roles.acceptor && <Acceptor {...roles.acceptor} slot={slot} />}
          </Role>
        </>
      ) : (
        <p>
          It is down. Scout and commanders are gone with it; what its disk kept stands in the log.
        </p>
      )}
      <p className="unfolded-note">{PROTOCOL_NOTES[snapshot.protocol]}</p>
    </section>
  );
}

function Role({ name, children }: { readonly name: string; readonly children: ReactNode }) {
  return (
    <section className="unfolded-role" aria-label={name} data-role={name}>
      <p className="unfolded-name">{name}</p>
      {children ?? <p className="unfolded-none">none on this server</p>}
    </section>
  );
}

function Replica({ applied, open, waiting }: UnfoldedReplica) {
  const terms = useProtocolTerms();
  return (
    <>
      <p>
        {applied === 0 ? `nothing ${terms.applied} yet` : `${terms.applied} up to slot ${applied}`}
      </p>
      <p>
        {open ? `may propose in slots ${open[0]} to ${open[1]}` : 'the leader hands out the slots'}
        {waiting > 0 && `; ${waiting} waiting`}
      </p>
    </>
  );
}

/** Space is reserved for this many commanders. */
const MAX_COMMANDERS = 3;

function Leader({ scouts, commanders, ...status }: UnfoldedLeader) {
  const more = commanders.length - MAX_COMMANDERS;
  return (
    <>
      <p>{describeLeaderStatus(status)}</p>
      <ul className="unfolded-errands">
        {scouts.length === 0 && <EmptyItem name="Scout" what="the promises that it counts" />}
        {scouts.map((scout) => (
          <QuorumRequest key={scout.acceptors.join()} name="Scout" errand={scout}>
            promises for {formatBallot(scout.ballot)}
          </QuorumRequest>
        ))}
        {commanders.length === 0 && <EmptyItem name="Commander" what="the votes of one slot" />}
        {commanders.slice(0, MAX_COMMANDERS).map((one) => (
          <QuorumRequest key={one.slot} name="Commander" errand={one}>
            votes in slot {one.slot}: <b>{formatShortEntry(one.value)}</b>
          </QuorumRequest>
        ))}
        {more > 0 && <li className="unfolded-none">and {more} more</li>}
      </ul>
    </>
  );
}

function describeLeaderStatus({
  leaderStatus,
  own,
  believedLeader,
}: Pick<UnfoldedLeader, 'leaderStatus' | 'own' | 'believedLeader'>) {
  switch (leaderStatus) {
    case 'leading':
      return `leads with ${formatBallot(own)}`;
    case 'electing':
      return `wants to lead with ${formatBallot(own)}`;
    case 'backing off':
      return 'pauses before its next ballot';
    case 'following':
      return believedLeader === null
        ? 'knows of no leader'
        : `leaves the lead to ${formatAddress(believedLeader)}`;
  }
}

function EmptyItem({ name, what }: { readonly name: string; readonly what: string }) {
  return (
    <li className="unfolded-none">
      <b>{name}</b> {what}: none
    </li>
  );
}

/** A scout or commander, with the acceptors that have agreed so far. */
function QuorumRequest({
  name,
  errand: { acceptors, agreed, majority },
  children,
}: {
  readonly name: string;
  readonly errand: QuorumProgress;
  readonly children: ReactNode;
}) {
  return (
    <li data-errand={name}>
      <span>
        <b>{name}</b> {children}
      </span>
      <span className="unfolded-count">
        {acceptors.map((acceptor) => {
          const hasAgreed = agreed.includes(acceptor);
          return (
            <span
              key={acceptor}
              className="unfolded-voter"
              data-agreed={hasAgreed}
              role="img"
              aria-label={`${formatAddress(acceptor)}: ${hasAgreed ? 'yes' : 'not yet'}`}
            >
              {formatAddress(acceptor)} {hasAgreed ? <Check /> : '…'}
            </span>
          );
        })}
        <small>needs {majority}</small>
      </span>
    </li>
  );
}

function Acceptor({ promised, vote, kept, slot }: UnfoldedAcceptor & { readonly slot: number }) {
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
      <p>keeps {kept === 1 ? '1 vote' : `${kept} votes`} in all</p>
    </>
  );
}
