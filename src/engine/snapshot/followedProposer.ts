import { greatest } from 'd3-array';
import { getServerState } from '#protocols/api/world';
import { isLeading } from '#protocols/registry/serverQueries';
import { compareBallots } from '#protocols/shared/ballot';
import type { Address } from '#simulator/address';
import { getSlotFacts } from '../safety/recordFacts.ts';
import type { Snapshot } from '../scenario/run.ts';

/**
 * The server to watch for a slot: the last that began to propose in it, or else the leader, or else
 * the highest candidate. Replies and retries do not change it. Crashed servers are passed over.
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
