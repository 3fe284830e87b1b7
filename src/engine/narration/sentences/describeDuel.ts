import { getMessageCategory } from '#protocols/registry/messages';
import { compareBallots, formatBallot } from '#protocols/shared/ballot';
import { formatAddress } from '#simulator/address';
import { type Position, sliceBetween } from '../../history/traceQueries.ts';
import { findDuel } from '../../snapshot/duel.ts';
import { getCutOffServers, isUp } from '../../snapshot/obstacles.ts';
import { cite, citeCopies, type Statement } from '../facts/evidence.ts';
import { listMessagesSentAt } from '../facts/traceSelections.ts';

/** How many of the latest rounds are searched for the ballots of the dueling proposers. */
const MAX_ATTEMPTS = 30;

/**
 * Returns a caption that compares the newest ballot of a duel with the rival proposer's ballot, and
 * the event at which the newest ballot began. Returns null if there is no duel, or if no proposer
 * has had to retry.
 */
export function describeDuel(
  position: Position,
): (Statement & { readonly startedAt: number }) | null {
  const { trace, eventIndex, snapshot } = position;
  const duel = findDuel(snapshot);
  if (!duel || getCutOffServers(snapshot, duel.rivals).length > 0) return null;
  const { slot, rivals } = duel;
  const attempts = sliceBetween(
    trace.attempts,
    (one) => one.startedAt,
    0,
    eventIndex,
    MAX_ATTEMPTS,
  ).filter((one) => one.slot === slot && rivals.includes(one.server));
  const newest = attempts.at(-1);
  const rival = attempts.findLast(({ server }) => server !== newest?.server);
  if (!newest?.followsTimeout || !rival) return null;
  const { server, ballot, startedAt } = newest;
  const comparison = compareBallots(ballot, rival.ballot) > 0 ? 'higher' : 'lower';
  const prepares = listMessagesSentAt(trace, startedAt).filter(
    ({ to, message }) => getMessageCategory(message) === 'prepare' && isUp(snapshot.world, to),
  );
  const text = `${formatAddress(server)} tries again with ballot ${formatBallot(ballot)}, which is ${comparison} than ${formatAddress(rival.server)}’s ballot ${formatBallot(rival.ballot)}.`;
  return { ...cite(text, { server, slot, citations: citeCopies(prepares) }), startedAt };
}
