/*
 * Queries on the cluster and its recent past, for the captions that are shown while the *Keep
 * sending* switch generates requests continuously.
 */

import { bisectRight, greatest } from 'd3-array';
import { getAcceptorsAt } from '#protocols/registry/members';
import { getPromises, getServerDataAt } from '#protocols/registry/serverQueries';
import { type Ballot, compareBallots } from '#protocols/shared/ballot';
import type { Address } from '#simulator/address';
import type { DecisionEvent } from '../../history/slotTrace.ts';
import { countSlotEvents } from '../../history/traceQueries.ts';
import type { Snapshot } from '../../scenario/run.ts';
import { listConnected } from '../../snapshot/connectedServers.ts';
import { getHighestSlot } from '../../snapshot/logCells.ts';
import { getLeaders } from '../../snapshot/requestOutlook.ts';
import type { RunSource } from './recentEvents.ts';

/**
 * Returns the leader that can reach a majority. If there are two, it returns the one with the
 * higher ballot, because a preempted leader takes a moment to step down.
 */
export function findConnectedLeader(snapshot: Snapshot): Address | undefined {
  const connected = listConnected(snapshot);
  const leaders = getLeaders(snapshot.world).filter((server) => connected.includes(server));
  const getBallot = (server: Address): Ballot | null =>
    snapshot.facts.campaigns[server - 1]?.ballot ?? null;
  return greatest(leaders, (a, b) => compareBallots(getBallot(a), getBallot(b)));
}

/**
 * The acceptors that can reach a majority but have not promised the leader's ballot. They reject
 * its accepts, because an acceptor votes only in the ballot that it has promised.
 */
export function listNonVoters(snapshot: Snapshot, leader: Address): readonly Address[] {
  const { world, facts } = snapshot;
  const ballot = facts.campaigns[leader - 1]?.ballot ?? null;
  const connected = listConnected(snapshot);
  return getAcceptorsAt(world, getHighestSlot(snapshot) + 1).filter((server) => {
    const data = getServerDataAt(world, server);
    const promised = (data && getPromises(data)[0]?.[1]) ?? null;
    return connected.includes(server) && compareBallots(promised, ballot) < 0;
  });
}

/** Returns the event of the latest fault or repair, or 0 if there has been none. */
export const findLastAction = ({
  trace,
  eventIndex,
}: Pick<RunSource, 'trace' | 'eventIndex'>): number =>
  trace.actions[bisectRight(trace.actions, eventIndex) - 1] ?? 0;

export const losesMessages = ({ world }: Snapshot): boolean =>
  world.weather.loss + world.weather.replyLoss > 0;

export const hasAbsentServer = (snapshot: Snapshot): boolean =>
  listConnected(snapshot).length < snapshot.world.nodes.length;

export const listDecisionsSince = (
  { trace, eventIndex }: RunSource,
  since: number,
): readonly DecisionEvent[] =>
  trace.slotEvents
    .slice(countSlotEvents(trace.slotEvents, since), countSlotEvents(trace.slotEvents, eventIndex))
    .filter((event) => event.kind === 'decision');
