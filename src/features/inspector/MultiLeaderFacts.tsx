import { useSession } from '../../page/hooks/useSession';
import { formatBallot } from '../../paxos/ballot';
import type { Leadership, LeaderView, SlotView } from '../../paxos/leaderViewModels';
import { formatThousands } from '../../paxos/ruleText';
import { formatAddress } from '../../sim/address';
import { microsToMs } from '../../sim/time';
import { FactRow } from './FactRow';
import { LeaderRepliesTable } from './LeaderRepliesTable';

/**
 * The leader that a server believes in, its next timer and, if it leads, the replies it received.
 */
export function MultiLeaderFacts({ view, slot }: { view: LeaderView; slot: SlotView }) {
  const now = useSession((state) => state.snapshot.world.now);
  const countsRejections = useSession(({ snapshot }) =>
    snapshot.world.broken?.includes('late-rejections'),
  );
  const { leadership, server } = view;
  const timer = leadership ? getNextTimer(leadership) : null;
  const left = timer?.at == null ? null : Math.max(0, Math.ceil(microsToMs(timer.at - now)));
  return (
    <>
      <dl className="facts">
        <FactRow name="leader">
          {leadership ? describeBelievedLeader(leadership, server) : '–'}
        </FactRow>
        <FactRow name="seen">{formatBallot(leadership?.seen ?? null)}</FactRow>
        <FactRow name={timer?.name ?? 'check'}>
          {left === null ? '–' : `in ${formatThousands(left)}\u00a0ms`}
        </FactRow>
        {leadership?.active ? (
          <FactRow name="next slot">{leadership.nextSlot}</FactRow>
        ) : (
          <FactRow name="misses">{leadership ? `${leadership.misses} of 2` : '–'}</FactRow>
        )}
      </dl>
      <LeaderRepliesTable view={view} slot={slot} />
      {countsRejections && (
        <p className="wrong">A wrong rule is on: a P2B that names its ballot counts, yes or no.</p>
      )}
    </>
  );
}

/** Also says whether the server has heard from that leader since its last check. */
function describeBelievedLeader({ believedLeader, heard }: Leadership, self: number): string {
  if (believedLeader === null) return 'nobody';
  return believedLeader === self
    ? 'itself'
    : `${formatAddress(believedLeader)}, ${heard ? 'heard' : 'silent'}`;
}

function getNextTimer({ leaderStatus, heartbeatAt, checkAt, backoffAt }: Leadership) {
  switch (leaderStatus) {
    case 'leading':
      return { name: 'heartbeat', at: heartbeatAt };
    case 'electing':
      return { name: 'asks again', at: checkAt };
    case 'backing off':
      return { name: 'runs again', at: backoffAt };
    case 'following':
      return { name: 'check', at: checkAt };
  }
}
