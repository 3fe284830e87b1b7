import { getAt } from '#lib/intMap';
import type { Ballot } from '../../shared/ballot';
import type { ExpandedRoles } from '../../shared/expandedRoles';
import { getSlotEntries } from '../../shared/slotLists';
import type { MultiServer } from '..';

/** Shows the counted promises as a scout, and the votes of each open slot as a commander. */
export function getExpandedRoles(server: MultiServer, currentSlot: number): ExpandedRoles {
  const { leader, learner, acceptor, servers } = server;
  const { ballot, proposals, reports } = leader.context;
  const { decided, cleared, executed } = learner.context;
  const request = { ballot: ballot as Ballot, acceptors: servers };
  const open = getSlotEntries(proposals).filter(
    ([slot]) => leader.value === 'leading' && slot > cleared && getAt(decided, slot) === undefined,
  );
  return {
    replica: { applied: executed, window: null, waiting: 0 },
    scouts:
      leader.value === 'electing' ? [{ ...request, agreed: reports.map(({ from }) => from) }] : [],
    commanders: open.map(([slot, { value, votes }]) => ({
      ...request,
      slot,
      value,
      agreed: votes,
    })),
    acceptor: {
      promised: acceptor.context.ballot,
      vote: getAt(acceptor.context.accepted, currentSlot) ?? null,
      storedVotes: acceptor.context.accepted.size,
    },
  };
}
