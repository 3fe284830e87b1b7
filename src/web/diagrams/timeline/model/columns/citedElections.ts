/*
 * Adds the leader elections that a caption cites to the *Ballots* view of a slot.
 *
 * A leader's election serves all slots, so a slot's view normally includes it only if the slot had
 * to wait for it. A caption may still cite a message of another election. Drawing that message as
 * part of its election makes the promises report their votes for the displayed slot. Otherwise the
 * new leader could seem to ignore a vote that belongs to another slot.
 */

import type { TracedMessage } from '#engine/history/runTrace';
import { type Contest, findElection } from '#engine/narration/facts/ballots/contest';
import type { RunSource } from '#engine/narration/facts/recentEvents';
import { describeMessage } from '#protocols/registry/presenters';
import { getProtocol } from '#protocols/registry/protocols';

/**
 * Returns the slot's contest (the ballots that competed for it), extended by the elections to which
 * the cited messages belong. Returns null if there is neither a contest nor such an election.
 */
export function addCitedElections(
  source: RunSource,
  slot: number,
  contest: Contest | null,
  citedIds: readonly number[],
): Contest | null {
  if (!getProtocol(source.snapshot.protocol).hasLeader) return contest;
  const prepares = citedIds.flatMap((id) => findPrepare(source, id) ?? []);
  return prepares.reduce(
    (current, prepare) => addElection(source, slot, current, prepare),
    contest,
  );
}

/**
 * Returns the message with this id if it is a prepare, or the prepare that it answers if it is a
 * promise.
 */
function findPrepare(
  { trace, records, eventIndex }: RunSource,
  id: number,
): TracedMessage | undefined {
  const cited = trace.messages[id - 1];
  if (!cited || cited.sentEventIndex > eventIndex) return undefined;
  const { category } = describeMessage(cited.message);
  if (category === 'prepare') return cited;
  const cause = category === 'promise' ? records.eventAt(cited.sentEventIndex) : undefined;
  return cause?.type === 'deliver' ? trace.messages[cause.wire - 1] : undefined;
}

function addElection(
  source: RunSource,
  slot: number,
  contest: Contest | null,
  prepare: TracedMessage,
): Contest | null {
  const known = contest?.ballots.find(({ messages }) =>
    messages.some(({ id }) => id === prepare.id),
  );
  if (contest && known)
    return { ...contest, firstEvent: Math.min(contest.firstEvent, known.startedAt) };

  const election = findElection(source, prepare);
  if (!election) return contest;
  if (!contest) return { ...election, slot };
  return {
    ...contest,
    firstEvent: Math.min(contest.firstEvent, election.firstEvent),
    lastEvent: Math.max(contest.lastEvent, prepare.sentEventIndex),
    ballots: [...contest.ballots, ...election.ballots].sort((a, b) => a.startedAt - b.startedAt),
  };
}
