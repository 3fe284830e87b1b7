import { useSession } from '../../page/hooks/useSession';
import { useProtocolTerms } from '../../page/hooks/useVocabulary';
import { formatBallot } from '../../paxos/ballot';
import {
  formatCourseSlotMap,
  formatCourseValue,
  formatCourseVote,
} from '../../paxos/courseNotation';
import type { InstanceScope } from '../../session/selectors/inspector';
import {
  getPmmcRolesView,
  type PmmcReplicaView,
  type PmmcRolesView,
  type ScoutOrCommanderView,
} from '../../session/selectors/pmmcRolesView';
import { formatAddress } from '../../sim/address';
import { FactRow } from './FactRow';
import { KvReplicaFacts } from './KvReplicaFacts';
import { type RoleTab, RoleTabs } from './RoleTabs';

/** The roles on a PMMC server, including its leader's scouts and commanders. */
export function PmmcServerInspector({
  seat: { server, seq },
  tabResetKey,
}: {
  seat: InstanceScope;
  tabResetKey: string;
}) {
  const snapshot = useSession((state) => state.snapshot);
  const view = getPmmcRolesView(snapshot, server, seq);
  if (!view) return <p className="said">It is down: only its disk is left.</p>;
  const { replica, leader, acceptor, scouts } = view;
  const roles: readonly RoleTab[] = [
    ...(replica ? [{ role: 'replica', facts: <Replica replica={replica} focus={seq} /> }] : []),
    ...(leader
      ? [
          { role: 'leader', facts: <Leader view={view} focus={seq} /> },
          { role: 'scout', facts: <Threads threads={scouts} emptyText="No scout is out." /> },
          { role: 'commander', facts: <Commanders view={view} /> },
        ]
      : []),
    ...(acceptor ? [{ role: 'acceptor', facts: <Acceptor acceptor={acceptor} slot={seq} /> }] : []),
    ...(replica && replica.holdsLease !== null ? [{ role: 'lease' }] : []),
    ...(snapshot.world.clerks.length > 0 && replica
      ? [{ role: 'service', facts: <KvReplicaFacts server={server} /> }]
      : []),
  ];
  return <RoleTabs seat={{ server, seq: null }} roles={roles} tabResetKey={tabResetKey} />;
}

function Replica({ replica, focus }: { replica: PmmcReplicaView; focus: number }) {
  const { slotIn, slotOut, window, requests, proposals, acceptors, holdsLease } = replica;
  const notHeld = replica.isLeaseTooShort ? 'too short' : 'not held';
  return (
    <dl className="facts">
      <FactRow name="slot_out">{slotOut}</FactRow>
      <FactRow name="slot_in">{slotIn}</FactRow>
      <FactRow name="window">{`slots ${slotOut} to ${slotOut + window - 1}`}</FactRow>
      <FactRow name="requests">
        {requests.length === 0 ? 'none' : requests.map(formatCourseValue).join(', ')}
      </FactRow>
      <FactRow name="proposals">{formatCourseSlotMap(proposals, focus, formatCourseValue)}</FactRow>
      <FactRow name={`slot ${focus} is decided by`}>
        {acceptors.map(formatAddress).join(', ')}
      </FactRow>
      {holdsLease !== null && <FactRow name="lease">{holdsLease ? 'held' : notHeld}</FactRow>}
    </dl>
  );
}

function Leader({ view, focus }: { view: PmmcRolesView; focus: number }) {
  const { leader, scouts, commanders } = view;
  const { decided } = useProtocolTerms();
  if (!leader) return null;
  const isPassive = leader.state === 'waiting' || leader.state === 'backing off';
  return (
    <dl className="facts">
      <FactRow name={isPassive ? 'next ballot' : 'ballot'}>{formatBallot(leader.ballot)}</FactRow>
      <FactRow name="state">
        {leader.state === 'waiting' ? `waits for ${formatBallot(leader.waitsFor)}` : leader.state}
      </FactRow>
      <FactRow name="proposals">
        {formatCourseSlotMap(leader.proposals, focus, (wanted) =>
          wanted.decided
            ? `${formatCourseValue(wanted.value)}, ${decided}`
            : formatCourseValue(wanted.value),
        )}
      </FactRow>
      <FactRow name="scouts">{scouts.length || 'none'}</FactRow>
      <FactRow name="commanders">{commanders.length || 'none'}</FactRow>
    </dl>
  );
}

function Commanders({ view: { commanders } }: { view: PmmcRolesView }) {
  const labels = commanders.map((one) => `slot ${one.slot}: ${formatCourseValue(one.value)}`);
  return <Threads threads={commanders} names={labels} emptyText="No slot is being commanded." />;
}

/** Lists the acceptors that have replied to each scout or commander. */
function Threads({
  threads,
  names = [],
  emptyText,
}: {
  threads: readonly ScoutOrCommanderView[];
  names?: readonly string[];
  emptyText: string;
}) {
  if (threads.length === 0) return <p className="said">{emptyText}</p>;
  return (
    <dl className="facts">
      {threads.map(({ ballot, answered, waitfor }, i) => (
        <FactRow
          key={`${formatBallot(ballot)} ${names[i] ?? ''}`}
          name={names[i] ?? formatBallot(ballot)}
        >
          {`${answered.length} of ${answered.length + waitfor.length}: ${answered.map(formatAddress).join(', ') || 'nobody yet'}`}
        </FactRow>
      ))}
    </dl>
  );
}

function Acceptor({
  acceptor: { ballot, latest, earlier, cleared },
  slot,
}: {
  acceptor: NonNullable<PmmcRolesView['acceptor']>;
  slot: number;
}) {
  const { promised, accepted } = useProtocolTerms();
  return (
    <dl className="facts">
      <FactRow name={promised}>{formatBallot(ballot)}</FactRow>
      <FactRow name={`${accepted} in slot ${slot}`}>
        {latest ? formatCourseVote(latest) : 'nothing'}
      </FactRow>
      <FactRow name="before that">{earlier || 'nothing'}</FactRow>
      <FactRow name="cleared">{cleared === 0 ? 'nothing' : `up to ${cleared}`}</FactRow>
    </dl>
  );
}
