import { phrase } from '#protocols/shared/phrase';
import { capitalize } from '#protocols/shared/protocolLabels';
import { formatServers } from '#protocols/shared/ruleText';
import { formatAddress } from '#simulator/address';
import { getStanding } from '../../history/traceQueries.ts';
import type { Snapshot } from '../../scenario/run.ts';
import { listConnected, listServers } from '../../snapshot/connectedServers.ts';
import {
  describeDownServers,
  describeNetworkFault,
  findClusterObstacle,
  getCutOffServers,
  isOrAre,
} from '../../snapshot/obstacles.ts';
import { getLeaders } from '../../snapshot/requestOutlook.ts';
import {
  findConnectedLeader,
  findLastAction,
  hasAbsentServer,
  listNonVoters,
  losesMessages,
} from '../facts/busyRunQueries.ts';
import { cite, type Statement } from '../facts/evidence.ts';
import { getRequestedAt } from '../facts/openRound.ts';
import type { RunSource } from '../facts/recentEvents.ts';
import { isInProgress, listCatchUps } from '../facts/slots/catchUps.ts';
import { describeLostSlot } from './describeLostSlot.ts';
import { describeFact } from './factWords.ts';

/**
 * Returns the caption for an ordinary request while the *Keep sending* switch is on. It says which
 * faults are present and how the cluster copes. How it copes is judged as of the latest request,
 * fault or repair, so that the text does not change before it can be read. An event that makes the
 * text untrue gets its own caption.
 */
export function describeBusyCluster(source: RunSource): Statement {
  const { snapshot, trace, records } = source;
  const faults = describeFaults(snapshot);
  // The line above the caption names the obstacle, and offers its remedy.
  if (faults !== null && findClusterObstacle(snapshot)) return cite(faults, {});
  const eventIndex = Math.max(getRequestedAt(trace, source.eventIndex), findLastAction(source));
  const start = {
    trace,
    records,
    eventIndex,
    snapshot: records.snapshotAt(eventIndex) ?? snapshot,
  };
  const lag = describeLag(source, eventIndex);
  const { text, evidence } = lag === null ? describeProgress(start) : cite(lag, {});
  return { text: phrase`${faults ?? describeHealth(snapshot)} ${text}.`, evidence };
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

function describeHealth(snapshot: Snapshot): string {
  const servers = snapshot.world.nodes.length === 1 ? 'S1 is up' : 'All servers are up';
  return losesMessages(snapshot) ? `${servers}, but the network loses messages.` : `${servers}.`;
}

/**
 * Returns text saying which servers are behind or cannot catch up, or null if there are none. A
 * server that fell behind after the event `start` is left out, because it may catch up before the
 * text can be read.
 */
function describeLag(source: RunSource, start: number): string | null {
  const catchUps = listCatchUps(source);
  const [loss] = catchUps.flatMap(({ server }) => describeLostSlot(source.snapshot, server) ?? []);
  if (loss) return loss;
  const behind = catchUps
    .filter(
      (one) =>
        isInProgress(one) &&
        one.since <= start &&
        (one.followsRepair || !losesMessages(source.snapshot)),
    )
    .map(({ server }) => server);
  if (behind.length === 0) return null;
  return `${formatServers(behind)} ${isOrAre(behind.length)} still behind the others`;
}

function describeProgress(source: RunSource): Statement {
  const { snapshot, eventIndex } = source;
  if (losesMessages(snapshot)) return cite('A request may need several tries', {});
  const leader = findConnectedLeader(snapshot);
  const leads = leader === undefined ? null : `${formatAddress(leader)} leads`;
  const nonVoters = leader === undefined ? [] : listNonVoters(snapshot, leader);
  if (nonVoters.length > 0) {
    const verb = nonVoters.length === 1 ? 'rejects' : 'reject';
    return cite(
      phrase`${leads ?? ''}, but ${formatServers(nonVoters)} never promised its ballot and so ${verb} its accepts`,
      {},
    );
  }
  if (!hasAbsentServer(snapshot)) {
    const invitation = 'Try crashing a server or dropping a message';
    return cite(leads ? `${leads}. ${invitation}` : invitation, {});
  }
  const connected = listConnected(snapshot);
  const deposed = getLeaders(snapshot.world).find((server) => !connected.includes(server));
  if (leads && deposed !== undefined)
    return cite(
      `${leads} the majority, but ${formatAddress(deposed)} still believes that it leads`,
      {},
    );
  const majority = leads ? `${leads} and reaches a majority` : phrase`A majority can still decide`;
  const holders = getStanding(source, eventIndex).minHeldBy.filter(
    (one) => !connected.includes(one),
  );
  if (holders.length === 0) return cite(majority, {});
  const holdUp = describeFact({ kind: 'collectionHeld', holders }, snapshot.protocol);
  return cite(phrase`${majority}, but ${holdUp}`, { state: 'min' });
}
