import { sort } from 'd3-array';
import { getMessageCategory } from '../../cluster/messages';
import { formatServers } from '../../paxos/ruleText';
import { isClerk } from '../../protocol-api/clerkCalls';
import { getProtocol } from '../../protocols/registry';
import { type Address, formatAddress } from '../../sim/address';
import {
  findLastAction,
  findRecentPast,
  getStanding,
  listConnected,
  listDecisionsSince,
} from '../facts/busyRunQueries';
import type { RunSource } from '../facts/recentEvents';
import type { ClusterStanding, ServerStanding } from '../history/slotTrace';
import { getLogProgress } from '../snapshot/logMarkers';
import { getServerRoles } from '../snapshot/serverRoles';

/**
 * A server is behind if it has not applied what was decided a whole request ago. A catch-up may be
 * over before its sentence is read, so after a repair the sentence stays, and only its end changes.
 */
export function describeLag(source: RunSource): string | null {
  const { snapshot } = source;
  const { first, slotName } = getProtocol(snapshot.protocol);
  const replicas = listConnected(snapshot).filter((server) =>
    getServerRoles(snapshot, server).includes('replica'),
  );
  const earlier = getStanding(source, findRecentPast(source));
  const atAction = getStanding(source, findLastAction(source));
  const ends = atAction.servers.map(({ lastDecided }) => lastDecided);
  const countMissed = (server: Address): number => Math.max(...ends) - (ends[server - 1] as number);
  const returned = listReturned(source).filter(
    (one) => replicas.includes(one) && countMissed(one) > 0,
  );
  function isBehind(server: Address): boolean {
    const { applied } = getLogProgress(snapshot, server);
    const appliedCount = applied === null ? 0 : applied - first + 1;
    const lacksMissedSlot = returned.includes(server) && appliedCount < atAction.decidedCount;
    return lacksMissedSlot || appliedCount < earlier.decidedCount;
  }
  const behind = replicas.filter(isBehind);
  const [server, other] = new Set([...returned, ...behind]);
  const isAboutRepair = server !== undefined && other === undefined && returned.includes(server);
  if (!isAboutRepair) return behind.length > 0 ? describeBehind(source, behind, earlier) : null;
  const missed = countMissed(server);
  const slots = `${missed} ${slotName}${missed === 1 ? '' : 's'}`;
  const ending =
    behind.length > 0
      ? 'must catch up'
      : `has caught up${describeOrigin(source, server, Math.max(...ends))}`;
  return `${formatAddress(server)} missed ${slots} and ${ending}.`;
}

/** The messages of a catch-up are no part of the round that is drawn, so the caption names their senders. */
function describeOrigin(source: RunSource, server: Address, lastMissed: number): string {
  const { messages } = source.trace;
  const causes = listDecisionsSince(source, findLastAction(source))
    .filter((one) => one.server === server && one.slot <= lastMissed)
    .flatMap(({ causeId }) => messages[(causeId ?? 0) - 1] ?? []);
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

/** The servers that were down or cut off until the user's latest action. */
function listReturned(source: RunSource): readonly Address[] {
  const { servers } = getStanding(source, Math.max(0, findLastAction(source) - 1));
  return listConnected(source.snapshot).filter((server) => {
    const { status, isCutOff } = servers[server - 1] as ServerStanding;
    return status !== 'up' || isCutOff;
  });
}
