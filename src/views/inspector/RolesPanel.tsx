import type { InstanceSeat } from '../../store/reading/inspect';
import {
  type ReplicaRole,
  type RolesView,
  rolesView,
  type ThreadView,
} from '../../store/reading/rolesView';
import { slideMap, slideValue, slideVote } from '../../store/reading/slideWords';
import { formatBallot, nameOf } from '../../store/reading/words';
import { useSession } from '../common/useSession';
import { useWords } from '../common/useWords';
import { Fact } from './Fact';
import { ReplicaFacts } from './ReplicaFacts';
import { Roles, type RoleTab } from './Roles';

/** A server of PMMC unfolded: the roles that live on it, its leader's scouts and commanders among them. */
export function RolesPanel({
  seat: { server, seq },
  visit,
}: {
  seat: InstanceSeat;
  visit: string;
}) {
  const moment = useSession((state) => state.moment);
  const view = rolesView(moment, server, seq);
  if (!view) return <p className="said">It is down: only its disk is left.</p>;
  const { replica, leader, acceptor, scouts } = view;
  const roles: readonly RoleTab[] = [
    ...(replica ? [{ role: 'replica', facts: <Replica replica={replica} focus={seq} /> }] : []),
    ...(leader
      ? [
          { role: 'leader', facts: <Leader view={view} focus={seq} /> },
          { role: 'scout', facts: <Threads threads={scouts} none="No scout is out." /> },
          { role: 'commander', facts: <Commanders view={view} /> },
        ]
      : []),
    ...(acceptor ? [{ role: 'acceptor', facts: <Acceptor acceptor={acceptor} slot={seq} /> }] : []),
    ...(replica && replica.holdsLease !== null ? [{ role: 'lease' }] : []),
    ...(moment.world.clerks.length > 0 && replica
      ? [{ role: 'service', facts: <ReplicaFacts server={server} /> }]
      : []),
  ];
  return <Roles seat={{ server, seq: null }} roles={roles} visit={visit} />;
}

function Replica({ replica, focus }: { replica: ReplicaRole; focus: number }) {
  const { slotIn, slotOut, window, requests, proposals, acceptors, holdsLease } = replica;
  const notHeld = replica.isLeaseTooShort ? 'too short' : 'not held';
  return (
    <dl className="facts">
      <Fact name="slot_out">{slotOut}</Fact>
      <Fact name="slot_in">{slotIn}</Fact>
      <Fact name="window">{`slots ${slotOut} to ${slotOut + window - 1}`}</Fact>
      <Fact name="requests">
        {requests.length === 0 ? 'none' : requests.map(slideValue).join(', ')}
      </Fact>
      <Fact name="proposals">{slideMap(proposals, focus, slideValue)}</Fact>
      <Fact name={`slot ${focus} is decided by`}>{acceptors.map(nameOf).join(', ')}</Fact>
      {holdsLease !== null && <Fact name="lease">{holdsLease ? 'held' : notHeld}</Fact>}
    </dl>
  );
}

function Leader({ view, focus }: { view: RolesView; focus: number }) {
  const { leader, scouts, commanders } = view;
  const { decided } = useWords();
  if (!leader) return null;
  const isPassive = leader.state === 'waiting' || leader.state === 'backing off';
  return (
    <dl className="facts">
      <Fact name={isPassive ? 'next ballot' : 'ballot'}>{formatBallot(leader.ballot)}</Fact>
      <Fact name="state">
        {leader.state === 'waiting' ? `waits for ${formatBallot(leader.waitsFor)}` : leader.state}
      </Fact>
      <Fact name="proposals">
        {slideMap(leader.proposals, focus, (wanted) =>
          wanted.decided ? `${slideValue(wanted.value)}, ${decided}` : slideValue(wanted.value),
        )}
      </Fact>
      <Fact name="scouts">{scouts.length || 'none'}</Fact>
      <Fact name="commanders">{commanders.length || 'none'}</Fact>
    </dl>
  );
}

function Commanders({ view: { commanders } }: { view: RolesView }) {
  const words = commanders.map((one) => `slot ${one.slot}: ${slideValue(one.value)}`);
  return <Threads threads={commanders} names={words} none="No slot is being commanded." />;
}

/** Who has answered each of them. */
function Threads({
  threads,
  names = [],
  none,
}: {
  threads: readonly ThreadView[];
  names?: readonly string[];
  none: string;
}) {
  if (threads.length === 0) return <p className="said">{none}</p>;
  return (
    <dl className="facts">
      {threads.map(({ ballot, answered, waitfor }, i) => (
        <Fact
          key={`${formatBallot(ballot)} ${names[i] ?? ''}`}
          name={names[i] ?? formatBallot(ballot)}
        >
          {`${answered.length} of ${answered.length + waitfor.length}: ${answered.map(nameOf).join(', ') || 'nobody yet'}`}
        </Fact>
      ))}
    </dl>
  );
}

function Acceptor({
  acceptor: { ballot, latest, earlier, cleared },
  slot,
}: {
  acceptor: NonNullable<RolesView['acceptor']>;
  slot: number;
}) {
  const { promised, accepted } = useWords();
  return (
    <dl className="facts">
      <Fact name={promised}>{formatBallot(ballot)}</Fact>
      <Fact name={`${accepted} in slot ${slot}`}>{latest ? slideVote(latest) : 'nothing'}</Fact>
      <Fact name="before that">{earlier || 'nothing'}</Fact>
      <Fact name="cleared">{cleared === 0 ? 'nothing' : `up to ${cleared}`}</Fact>
    </dl>
  );
}
