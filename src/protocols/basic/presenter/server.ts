import { getAt } from '../../../lib/intMap';
import { type Ballot, compareBallots, formatBallot } from '../../../paxos/ballot';
import type { ServerContext } from '../../../paxos/presenter';
import { formatTally } from '../../../paxos/presenterHelpers';
import { majoritySize } from '../../../paxos/quorum';
import type { ProposerRound, ServerDetails } from '../../../paxos/viewModels';
import type { Peer } from '../peer';
import type { BasicTypes } from './types';

export function describeServer(
  { status, state, data }: ServerContext<BasicTypes>,
  slot: number,
): ServerDetails {
  const round = state && getRound(state, slot);
  const promised = (data && getAt(data.instances, slot))?.acceptor.context.promised ?? null;
  return {
    promised,
    activity: round && status === 'up' ? describeRound(round, promised) : '',
    round,
    leadership: null,
    scouts: [],
    commanders: [],
  };
}

function getRound({ instances, servers }: Peer, slot: number): ProposerRound | null {
  const proposer = getAt(instances, slot)?.proposer;
  if (!proposer) return null;
  const phase = proposer.value;
  if (phase !== 'preparing' && phase !== 'accepting' && phase !== 'outvoted') return null;
  const { ballot, promises, acceptances } = proposer.context;
  const replies = phase === 'accepting' ? acceptances : promises.map(({ from }) => from);
  return { phase, ballot, replies, majority: majoritySize(servers.length) };
}

function describeRound(
  { phase, ballot, replies, majority }: ProposerRound,
  promised: Ballot | null,
): string {
  if (phase === 'outvoted') return 'preempted, waits';
  // Below a rival's promise or vote, a tally would read as that ballot's.
  if (compareBallots(promised, ballot) > 0) return `own ${formatBallot(ballot)} is outdated`;
  return formatTally(replies.length, phase === 'preparing' ? 'promise' : 'vote', majority);
}
