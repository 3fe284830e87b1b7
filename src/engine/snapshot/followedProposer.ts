import { greatest } from 'd3-array';
import { getServerState } from '#protocols/api/world';
import { isLeading } from '#protocols/registry/serverQueries';
import { compareBallots } from '#protocols/shared/ballot';
import type { Address } from '#simulator/address';
import { getSlotFacts } from '../safety/recordFacts.ts';
import type { Snapshot } from '../scenario/run.ts';

/**
 * Returns the proposer that the views follow for a slot. That is the last server that began to
 * propose in the slot, or else the leader, or else the candidate with the highest ballot. Replies
 * and retries do not change the result, and crashed servers are skipped.
 */
export function getFollowedProposer({ world, facts }: Snapshot, slot: number): Address {
  const running = world.nodes.flatMap(({ address, state }) => (state ? [address] : []));
  const proposers = getSlotFacts(facts, slot).begun.map(({ proposer }) => proposer);
  const campaigns = running.flatMap((server) => {
    const [state, ballot] = [getServerState(world, server), facts.campaigns[server - 1]?.ballot];
    return state && ballot ? [{ server, ballot, leads: isLeading(state) }] : [];
  });
  return (
    proposers.findLast((server) => running.includes(server)) ??
    greatest(campaigns, (a, b) => +a.leads - +b.leads || compareBallots(a.ballot, b.ballot))
      ?.server ??
    running[0] ??
    1
  );
}
