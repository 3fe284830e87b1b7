import { sort } from 'd3-array';
import { getMessageCategory } from '../../cluster/messages';
import { formatServers, pluralize } from '../../paxos/ruleText';
import { isClerk } from '../../protocol-api/clerkCalls';
import { getProtocol } from '../../protocols/registry';
import { type Address, formatAddress } from '../../sim/address';
import { findLastAction, findRecentPast, getStanding } from '../facts/busyRunQueries';
import { type CatchUp, listCatchUps } from '../facts/catchUps';
import type { RunSource } from '../facts/recentEvents';
import type { ClusterStanding, ServerStanding } from '../history/slotTrace';
import { listConnectedReplicas } from '../snapshot/connectedServers';
import { getLogProgress } from '../snapshot/logMarkers';
import { describeLostSlot } from './describeLostSlot';

/**
 * A server is behind if it has not applied what was decided a whole request ago. A catch-up may be
 * over before its sentence is read, so after a repair the sentence stays, and only its end changes.
 */
export function describeLag(source: RunSource): string | null {
  const { snapshot } = source;
  const { first, slotName } = getProtocol(snapshot.protocol);
  const earlier = getStanding(source, findRecentPast(source));
  const getApplied = (server: Address): number =>
    getLogProgress(snapshot, server).applied ?? first - 1;
  const isApplied = ({ server, missed }: CatchUp): boolean =>
    missed.every((slot) => slot <= getApplied(server));
  const lastAction = findLastAction(source);
  const catchUps = listCatchUps(source).filter(
    (one) => !isApplied(one) || (one.until ?? Infinity) > lastAction,
  );
  const [loss] = catchUps.flatMap(({ server }) => describeLostSlot(snapshot, server) ?? []);
  if (loss) return `${loss}.`;
  const behind = listConnectedReplicas(snapshot).filter(
    (server) =>
      getApplied(server) - first + 1 < earlier.decidedCount ||
      catchUps.some((one) => one.server === server && !isApplied(one)),
  );
  const [catchUp, other] = catchUps;
  const isAboutOneReturn = catchUp && !other && behind.every((server) => server === catchUp.server);
  if (!isAboutOneReturn) return behind.length > 0 ? describeBehind(source, behind, earlier) : null;
  const slots = pluralize(catchUp.missed.length, slotName);
  const ending =
    behind.length > 0 ? 'must catch up' : `has caught up${describeOrigin(source, catchUp)}`;
  return `${formatAddress(catchUp.server)} missed ${slots} and ${ending}.`;
}

/** The messages of a catch-up are no part of the round that is drawn, so the caption names their senders. */
function describeOrigin({ trace }: RunSource, { server, decisions }: CatchUp): string {
  const causes = decisions.flatMap(({ causeId }) => trace.messages[(causeId ?? 0) - 1] ?? []);
  // Naming a sender would suggest that the server has copied that log.
  const votes = causes.filter(({ message }) => getMessageCategory(message) === 'accepted');
  const extent = votes.length < causes.length ? ', partly' : '';
  if (votes.length > 0) return `${extent} by running Paxos again`;
  const senders = causes
    .map(({ from }) => from)
    .filter((sender) => sender !== server && !isClerk(sender));
  return senders.length > 0 ? ` from ${formatServers(sort(new Set(senders)))}` : '';
}

/** Without a leader, a store that has waited long polls seldom, and so may lag behind its own log. */
function describeBehind(
  source: RunSource,
  behind: readonly Address[],
  earlier: ClusterStanding,
): string {
  const { hasLeader, first } = getProtocol(source.snapshot.protocol);
  const { servers } = getStanding(source, source.eventIndex);
  const haveDecisions = behind.every((server) => {
    const { holes, lastDecided } = servers[server - 1] as ServerStanding;
    return holes === null && lastDecided - first + 1 >= earlier.decidedCount;
  });
  return haveDecisions && !hasLeader
    ? `${formatServers(behind)} will apply the new decisions at the next poll of the log.`
    : `${formatServers(behind)} must catch up.`;
}
