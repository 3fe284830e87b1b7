import { forEachEntry, getAt } from '#lib/intMap';
import type { ExpandedRoles, QuorumProgress } from '../../shared/expandedRoles';
import type { PmmcServer } from '..';
import type { AcceptorState } from '../acceptor';

export function getExpandedRoles(server: PmmcServer, slot: number): ExpandedRoles {
  const { replica, scouts, commanders, acceptor } = server;
  return {
    replica: replica && {
      applied: replica.context.slotOut - 1,
      window: [replica.context.slotOut, replica.context.slotOut + replica.context.window - 1],
      waiting: replica.context.requests.length,
    },
    scouts: scouts.map(getQuorumProgress),
    commanders: commanders.map((commander) => ({
      ...getQuorumProgress(commander),
      slot: commander.context.slot,
      value: commander.context.value,
    })),
    acceptor: acceptor && {
      promised: acceptor.context.ballot,
      vote: getAt(acceptor.context.accepted, slot) ?? null,
      storedVotes: countStoredVotes(acceptor),
    },
  };
}

function getQuorumProgress({
  context: { ballot, configuration, waitfor },
}: PmmcServer['scouts' | 'commanders'][number]): QuorumProgress {
  const { acceptors } = configuration;
  return { ballot, acceptors, agreed: acceptors.filter((one) => !waitfor.includes(one)) };
}

function countStoredVotes({ context: { accepted, earlier } }: AcceptorState): number {
  let count = accepted.size;
  forEachEntry(earlier, (pvalues) => {
    count += pvalues.length;
  });
  return count;
}
