import { bisectRight, greatest, sort } from 'd3-array';
import { type Ballot, compareBallots } from '../../paxos/ballot';
import { joinPhrases, type PhraseOrString, phrase } from '../../paxos/phrase';
import { capitalize } from '../../paxos/protocolLabels';
import { formatServers } from '../../paxos/ruleText';
import { NO_OP } from '../../paxos/value';
import { isClerk } from '../../protocol-api/clerkCalls';
import { getSlotFacts } from '../../protocol-api/historyVariables';
import { getProtocol } from '../../protocols/registry';
import type { Snapshot } from '../../scenario/run';
import { type Address, formatAddress } from '../../sim/address';
import { countRequests } from '../explanation/openRound';
import type { RunSource } from '../explanation/recentEvents';
import {
  type ClusterStanding,
  countSlotEvents,
  type DecisionEvent,
  type ServerStanding,
  type SlotEvent,
} from '../indexes/slotTrace';
import { isFastForwarding } from '../playback/busySpeed';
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
export function describeBusyCluster(source: RunSource, speed: number): PhraseOrString {
  const { snapshot } = source;
  const faults = describeFaults(snapshot);
  // The line above the caption names the obstacle, and offers its remedy.
  if (faults !== null && findClusterObstacle(snapshot)) return faults;
  const condition = describeRecentDrop(source) ?? faults ?? describeHealth(snapshot);
  const lag = describeLag(source);
  // A server that comes back may preempt the leader, which is over too soon to interrupt its catch-up's sentence.
  const isRejoining =
    lag !== null && faults === null && findLastAction(source) >= findRecentPast(source);
  const election = isRejoining ? null : describeElection(snapshot);
  const progress =
    election ??
    describeSharedHole(source) ??
    lag ??
    describeFilledHoles(source) ??
    describeProgress(source);
  const sentences = [condition, progress];
  if (isFastForwarding({ ...source, eventAt: source.records.eventAt }, speed))
    sentences.push('Fast-forwarding…');
  return joinPhrases(sentences, ' ');
}

const listServers = ({ world }: Snapshot): readonly Address[] =>
  world.nodes.map(({ address }) => address);

/** The servers that are up and can reach a majority. */
function listConnected(snapshot: Snapshot): readonly Address[] {
  const up = listServers(snapshot).filter((server) => isUp(snapshot.world, server));
  const cutOff = getCutOffServers(snapshot, up);
  return up.filter((server) => !cutOff.includes(server));
}

/** A preempted leader steps down a moment after its successor is elected, so the higher ballot counts. */
function findConnectedLeader(snapshot: Snapshot): Address | undefined {
  const connected = listConnected(snapshot);
  const leaders = getLeaders(snapshot.world).filter((server) => connected.includes(server));
  const getBallot = (server: Address): Ballot | null =>
    snapshot.facts.campaigns[server - 1]?.ballot ?? null;
  return greatest(leaders, (a, b) => compareBallots(getBallot(a), getBallot(b)));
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

const listDecisionsSince = (
  { trace, eventIndex }: RunSource,
  since: number,
): readonly DecisionEvent[] =>
  trace.slotEvents
    .slice(countSlotEvents(trace.slotEvents, since), countSlotEvents(trace.slotEvents, eventIndex))
    .filter((event) => event.kind === 'decision');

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
  return findConnectedLeader(snapshot) === undefined ? 'The cluster has to elect a leader.' : null;
}

/** A hole that no server has decided holds up every store. */
function describeSharedHole(source: RunSource): PhraseOrString | null {
  const { snapshot, eventIndex } = source;
  const { servers } = getStanding(source, eventIndex);
  const slot = listConnected(snapshot)
    .flatMap((server) => servers[server - 1]?.holes?.[0] ?? [])
    .find((hole) => getSlotFacts(snapshot.facts, hole).learned.length === 0);
  if (slot === undefined) return null;
  const hole = describeFact({ kind: 'holes', slots: [slot] }, snapshot.protocol);
  return toSentence(phrase`${hole}, so the stores wait`);
}

/** A hole is filled within seconds, so what filled it stays for the next request. */
function describeFilledHoles(source: RunSource): PhraseOrString | null {
  const { snapshot } = source;
  const since = Math.max(findRecentPast(source), findLastAction(source));
  const slots = listDecisionsSince(source, since)
    .filter(({ isFirst, value }) => isFirst && value === NO_OP)
    .map(({ slot }) => slot);
  if (slots.length === 0) return null;
  return toSentence(
    describeFact({ kind: 'filledHoles', slots: sort(slots), lost: null }, snapshot.protocol),
  );
}

/**
 * A server is behind if it has not applied what was decided a whole request ago. A catch-up may be
 * over before its sentence is read, so after a repair the sentence stays, and only its end changes.
 */
function describeLag(source: RunSource): string | null {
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
  const senders = listDecisionsSince(source, findLastAction(source))
    .filter((one) => one.server === server && one.slot <= lastMissed)
    .flatMap(({ causeId }) => messages[(causeId ?? 0) - 1]?.from ?? [])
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

function describeProgress(source: RunSource): PhraseOrString {
  const { snapshot, eventIndex } = source;
  const connected = listConnected(snapshot);
  const leader = findConnectedLeader(snapshot);
  if (connected.length === snapshot.world.nodes.length) {
    // One request can now take so long that a store which lacks it visibly does not keep up.
    if (losesMessages(snapshot)) return 'A request may need several tries.';
    const hasActed = findLastAction(source) > 0;
    const remark = hasActed
      ? 'Every store keeps up with the log.'
      : 'Try crashing a server or dropping a message.';
    return leader !== undefined ? `${formatAddress(leader)} leads. ${remark}` : remark;
  }
  const majority =
    leader !== undefined
      ? `${formatAddress(leader)} leads and reaches a majority`
      : 'A majority can still decide';
  const { minHeldBy } = getStanding(source, eventIndex);
  const holders = minHeldBy.filter((server) => !connected.includes(server));
  // Just after a fault, the server's last messages still move Min, and the clause would come and go.
  const isFaultNew = findLastAction(source) >= findRecentPast(source);
  if (holders.length === 0 || isFaultNew) return `${majority}.`;
  return phrase`${majority}, but ${describeFact({ kind: 'collectionHeld', holders }, snapshot.protocol)}.`;
}
