import { bisectRight } from 'd3-array';
import { joinPhrases, type PhraseOrString, phrase } from '../../paxos/phrase';
import { capitalize } from '../../paxos/protocolLabels';
import { formatServers } from '../../paxos/ruleText';
import { getSlotFacts } from '../../protocol-api/historyVariables';
import { getProtocol } from '../../protocols/registry';
import type { Snapshot } from '../../scenario/run';
import { type Address, formatAddress } from '../../sim/address';
import { countRequests } from '../explanation/openRound';
import type { RunSource } from '../explanation/recentEvents';
import { MAX_SHORT_CATCH_UP } from '../explanation/recovery';
import { type ClusterStanding, countSlotEvents, type SlotEvent } from '../indexes/slotTrace';
import { getLogProgress } from '../queries/logMarkers';
import { getServerRoles } from '../queries/serverRoles';
import { summarizeActions } from './describeActions';
import { describeFact } from './factWords';
import { joinClauses, toSentence } from './joinClauses';
import {
  describeDownServers,
  describeNetworkFault,
  findClusterObstacle,
  getCutOffServers,
  isOrAre,
  isUp,
} from './obstacles';
import { getLeaders } from './requestOutlook';

/**
 * The caption of Keep sending: what is broken, and how the cluster copes. It leaves out whatever
 * changes with each request, so that it stays long enough to be read.
 */
export function describeBusyCluster(source: RunSource): PhraseOrString {
  const { snapshot } = source;
  const faults = describeFaults(snapshot);
  // The line above the caption names the obstacle, and offers its remedy.
  if (faults !== null && findClusterObstacle(snapshot)) return faults;
  const condition = describeRecentDrop(source) ?? faults ?? describeHealth(snapshot);
  const progress =
    describeElection(snapshot) ??
    describeSharedHole(source) ??
    describeLag(source) ??
    describeProgress(source);
  return joinPhrases([condition, progress], ' ');
}

const listServers = ({ world }: Snapshot): readonly Address[] =>
  world.nodes.map(({ address }) => address);

/** The servers that are up and can reach a majority. */
function listConnected(snapshot: Snapshot): readonly Address[] {
  const up = listServers(snapshot).filter((server) => isUp(snapshot.world, server));
  const cutOff = getCutOffServers(snapshot, up);
  return up.filter((server) => !cutOff.includes(server));
}

function listConnectedLeaders(snapshot: Snapshot): readonly Address[] {
  const connected = listConnected(snapshot);
  return getLeaders(snapshot.world).filter((server) => connected.includes(server));
}

const getStanding = ({ trace }: RunSource, eventIndex: number): ClusterStanding =>
  (trace.slotEvents[countSlotEvents(trace.slotEvents, eventIndex) - 1] as SlotEvent).after;

/** The event of the latest fault or repair, or 0. */
const findLastAction = ({ trace, eventIndex }: RunSource): number =>
  trace.actions[bisectRight(trace.actions, eventIndex) - 1] ?? 0;

/** An event that lies about one whole request of each client back. */
function findRecentPast({ trace, eventIndex, snapshot }: RunSource): number {
  const index = countRequests(trace, eventIndex) - snapshot.world.clerks.length - 1;
  return trace.requests[index]?.eventIndex ?? 0;
}

function describeFaults(snapshot: Snapshot): string | null {
  const cutOff = getCutOffServers(snapshot, listServers(snapshot));
  const hasMinority = cutOff.length > 0 && listConnected(snapshot).length > 0;
  const network = hasMinority
    ? `${formatServers(cutOff)} ${isOrAre(cutOff.length)} cut off`
    : describeNetworkFault(snapshot.world);
  const clauses = [describeDownServers(snapshot.world), network].filter((one) => one !== null);
  return clauses.length > 0 ? `${capitalize(clauses.join(', and '))}.` : null;
}

const losesMessages = ({ world }: Snapshot): boolean =>
  world.weather.loss + world.weather.replyLoss > 0;

function describeHealth(snapshot: Snapshot): string {
  const servers = snapshot.world.nodes.length === 1 ? 'S1 is up' : 'All servers are up';
  return losesMessages(snapshot) ? `${servers}, but the network loses messages.` : `${servers}.`;
}

function describeRecentDrop(source: RunSource): PhraseOrString | null {
  const eventIndex = findLastAction(source);
  const event = source.records.eventAt(eventIndex);
  if (event?.type !== 'drop' || eventIndex < findRecentPast(source)) return null;
  const message = source.trace.messages[event.wire - 1];
  return joinClauses(summarizeActions([{ eventIndex, event, message }]));
}

function describeElection(snapshot: Snapshot): string | null {
  if (!getProtocol(snapshot.protocol).hasLeader) return null;
  return listConnectedLeaders(snapshot).length === 0 ? 'The cluster has to elect a leader.' : null;
}

/** A hole in which nothing is chosen holds up every store. */
function describeSharedHole(source: RunSource): PhraseOrString | null {
  const { snapshot, eventIndex } = source;
  const { slotName } = getProtocol(snapshot.protocol);
  const { servers } = getStanding(source, eventIndex);
  const slot = listConnected(snapshot)
    .flatMap((server) => servers[server - 1]?.holes?.[0] ?? [])
    .find((hole) => getSlotFacts(snapshot.facts, hole).chosen.length === 0);
  if (slot === undefined) return null;
  const hole = describeFact({ kind: 'holes', slots: [slot] }, snapshot.protocol);
  return toSentence(phrase`${hole}, so later ${slotName}s cannot be applied`);
}

/** A server is behind if it has not applied what was decided a whole request ago. */
function describeLag(source: RunSource): string | null {
  const { snapshot } = source;
  const { first, slotName } = getProtocol(snapshot.protocol);
  const earlier = getStanding(source, findRecentPast(source));
  function isBehind(server: Address): boolean {
    const { applied } = getLogProgress(snapshot, server);
    const appliedCount = applied === null ? 0 : applied - first + 1;
    const hasStore = getServerRoles(snapshot, server).includes('replica');
    return hasStore && appliedCount < earlier.decidedCount;
  }
  const behind = listConnected(snapshot).filter(isBehind);
  if (behind.length === 0) return null;
  // The count is taken at the repair, so that the caption stays the same while the server catches up.
  const { servers } = getStanding(source, findLastAction(source));
  const ends = servers.map(({ lastDecided }) => lastDecided);
  const missed = Math.max(...ends) - (ends[(behind[0] as Address) - 1] as number);
  const isLong = behind.length === 1 && missed > MAX_SHORT_CATCH_UP;
  const count = isLong ? ` missed ${missed} ${slotName}s and` : '';
  return `${formatServers(behind)}${count} must catch up.`;
}

function describeProgress(source: RunSource): PhraseOrString {
  const { snapshot, eventIndex } = source;
  const connected = listConnected(snapshot);
  const [leader, rival] = listConnectedLeaders(snapshot).map(formatAddress);
  const hasOneLeader = leader !== undefined && rival === undefined;
  if (connected.length === snapshot.world.nodes.length) {
    // One request can now take so long that a store which lacks it visibly does not keep up.
    if (losesMessages(snapshot)) return 'A request may need several tries.';
    const hasActed = findLastAction(source) > 0;
    const remark = hasActed
      ? 'Every store keeps up with the log.'
      : 'Try crashing a server or dropping a message.';
    return hasOneLeader ? `${leader} leads. ${remark}` : remark;
  }
  const majority = hasOneLeader
    ? `${leader} leads and reaches a majority`
    : 'A majority is still connected';
  const { minHeldBy } = getStanding(source, eventIndex);
  const holders = minHeldBy.filter((server) => !connected.includes(server));
  if (holders.length === 0) return `${majority}.`;
  return phrase`${majority}, but ${describeFact({ kind: 'collectionHeld', holders }, snapshot.protocol)}.`;
}
