import { sort } from 'd3-array';
import { joinPhrases, type PhraseOrString, phrase } from '../../paxos/phrase';
import { capitalize } from '../../paxos/protocolLabels';
import { formatServers } from '../../paxos/ruleText';
import { NO_OP } from '../../paxos/value';
import { getSlotFacts } from '../../protocol-api/historyVariables';
import { getProtocol } from '../../protocols/registry';
import type { Snapshot } from '../../scenario/run';
import { formatAddress } from '../../sim/address';
import {
  findConnectedLeader,
  findLastAction,
  findRecentPast,
  getStanding,
  listDecisionsSince,
} from '../facts/busyRunQueries';
import { getRequestedAt } from '../facts/openRound';
import type { RunSource } from '../facts/recentEvents';
import { listConnected, listServers } from '../snapshot/connectedServers';
import {
  describeDownServers,
  describeNetworkFault,
  findClusterObstacle,
  getCutOffServers,
  isOrAre,
} from '../snapshot/obstacles';
import { isFastForwarding } from '../stops/busySpeed';
import { summarizeActions } from './describeActions';
import { describeLag } from './describeLag';
import { describeFact } from './factWords';
import { joinClauses, toSentence } from './joinClauses';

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
  if (isFastForwarding(source, speed)) sentences.push('Fast-forwarding…');
  return joinPhrases(sentences, ' ');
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
  const { trace, records } = source;
  const latest = findLastAction(source);
  if (records.eventAt(latest)?.type !== 'drop' || latest < findRecentPast(source)) return null;
  const requestedAt = getRequestedAt(trace, latest);
  const drops = trace.actions
    .filter((at) => at >= requestedAt && at <= latest)
    .flatMap((eventIndex) => {
      const event = records.eventAt(eventIndex);
      return event?.type === 'drop'
        ? { eventIndex, event, message: trace.messages[event.wire - 1] }
        : [];
    });
  return joinClauses(summarizeActions(drops));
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
