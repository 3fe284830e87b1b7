/* How the cluster got over a fault, by a new leader or a catch-up, and who is still behind. */

import { sort } from 'd3-array';
import { phrase } from '../../../paxos/phrase';
import { formatServers } from '../../../paxos/ruleText';
import type { Value } from '../../../paxos/value';
import { getSlotFacts } from '../../../protocol-api/historyVariables';
import { getProtocol } from '../../../protocols/registry';
import { listLackingSlots } from '../../../run/history/lagTrace';
import { getStanding } from '../../../run/history/traceQueries';
import { listConnected, listServers } from '../../../run/snapshot/connectedServers';
import { getHighestMin } from '../../../run/snapshot/logMarkers';
import { isUp } from '../../../run/snapshot/obstacles';
import { getLeaders } from '../../../run/snapshot/requestOutlook';
import type { Snapshot } from '../../../scenario/run';
import { type Address, formatAddress } from '../../../sim/address';
import { findConnectedLeader } from '../../facts/busyRunQueries';
import { type CatchUp, listCatchUps, listOpenLags } from '../../facts/catchUps';
import { choosePicture } from '../../facts/choosePicture';
import type { OutcomeScope } from '../../facts/outcomeScope';
import { getDecidedValue } from '../../facts/slotFacts';
import { describeLostSlot } from '../describeLostSlot';
import { nameValue } from '../nameValue';
import { itOrThem, nameSlots, nameTakeover, type Sentence } from './names';

export function describeTakeover({ takeover, requests }: OutcomeScope): Sentence {
  if (!takeover) return null;
  const choice = requests
    .flatMap((one) => one.choice ?? [])
    .find(
      ({ ballot, eventIndex }) =>
        ballot.server === takeover.leader && eventIndex >= takeover.eventIndex,
    );
  return choice
    ? phrase`${nameTakeover(takeover)}, and got ${nameValue(choice.value)} chosen`
    : nameTakeover(takeover);
}

export function describeNewLeader({ takeover, snapshot }: OutcomeScope): Sentence {
  const leader = findConnectedLeader(snapshot);
  return takeover && leader !== undefined ? `${formatAddress(leader)} leads now` : null;
}

export const describeLaterLeader = (scope: OutcomeScope): Sentence =>
  scope.takeover?.leader === findConnectedLeader(scope.snapshot) ? null : describeNewLeader(scope);

/** A cut-off leader hears nothing, and in PMMC a leader finds out only when it next proposes. */
export function describeDeposedLeader({ snapshot }: OutcomeScope): Sentence {
  const leader = findConnectedLeader(snapshot);
  const deposed = getLeaders(snapshot.world).find((one) => one !== leader);
  if (leader === undefined || deposed === undefined) return null;
  return `${formatAddress(deposed)} still believes that it leads`;
}

/**
 * A catch-up that the user has brought a server back for includes the elections and adoptions on the way.
 * If it is about one slot that a request has competed for, that request says more.
 */
export function describeReturn(scope: OutcomeScope): Sentence {
  const { actions, decisions } = scope;
  const isOwnSubject = ({ missed }: CatchUp): boolean =>
    missed.length > 1 || decisions.every(({ slot }) => slot !== missed[0]);
  const catchUps = scope.catchUps.filter(
    (one) => one.followsRepair && actions.some(({ eventIndex }) => eventIndex === one.since),
  );
  return catchUps.some(isOwnSubject) ? describeCatchUp({ ...scope, catchUps }) : null;
}

export function describeCatchUp(scope: OutcomeScope): Sentence {
  const { snapshot, catchUps, request } = scope;
  const answer = request?.answer;
  const answerer = catchUps.find(
    ({ server, until }) => server === answer?.from && (until as number) <= answer.sentEventIndex,
  );
  const first = answerer ?? catchUps[0];
  if (!first) return null;
  const { server, missed, decisions } = first;
  const slots = nameSlots(scope, ...missed);
  const [teller, otherTeller] = new Set(decisions.map(({ toldBy }) => toldBy));
  const hasOneTeller = teller && teller !== server && otherTeller === undefined;
  const origin = hasOneTeller ? ` from ${formatAddress(teller)}` : '';
  const isBeforeRequest = missed.every((slot) => slot < (request?.choice?.slot ?? -1));
  if (answerer && answer && isBeforeRequest)
    return phrase`${formatAddress(server)} caught up on ${slots}${origin} before it answered ${formatAddress(answer.to)}`;

  const servers = catchUps.map((one) => one.server);
  const subject = `${formatServers(servers)} ${servers.length === 1 ? 'has' : 'have'}`;
  if (catchUps.some((one) => String(one.missed) !== String(missed)))
    return `${subject} caught up on the ${getProtocol(snapshot.protocol).slotName}s that they missed`;
  const choice = request?.choice;
  const wasLeftOut =
    choice &&
    String(missed) === String(choice.slot) &&
    !servers.some((one) => hasVoted(snapshot, one, choice.slot));
  if (wasLeftOut)
    return phrase`${nameValue(choice.value)} was chosen without ${formatServers(servers)}, which caught up afterwards`;
  if (servers.length === 1 && hasSteppedDown(scope, first))
    return phrase`${formatAddress(server)} saw a higher ballot, stepped down, and caught up on ${slots}`;
  if (first.followsRepair && canBeForgotten(scope, first))
    return phrase`${subject} caught up on ${slots}, so all servers can forget ${itOrThem(missed)}`;
  if (servers.length > 1 || !origin) return phrase`${subject} caught up on ${slots}`;
  const learned =
    missed.length === 1
      ? nameValue(getDecidedValue(snapshot, missed[0] as number) as Value)
      : 'them';
  return phrase`${subject} caught up on ${slots}: it learned ${learned}${origin}`;
}

const hasVoted = ({ facts }: Snapshot, server: Address, slot: number): boolean =>
  getSlotFacts(facts, slot).ballots.some(({ acceptors }) => acceptors.includes(server));

/** Min has passed the missed slots, and did not do so without this server. */
function canBeForgotten(scope: OutcomeScope, { missed, until }: CatchUp): boolean {
  const last = missed.at(-1) as number;
  const wasKept = getStanding(scope, (until as number) - 1).min <= last;
  return wasKept && getHighestMin(scope.snapshot) > last && !scope.hasBug;
}

function hasSteppedDown(
  scope: OutcomeScope,
  { server, since, until }: Pick<CatchUp, 'server' | 'since' | 'until'>,
): boolean {
  const leadsAt = (at: number): boolean =>
    getStanding(scope, at).servers[server - 1]?.isLeader === true;
  const wasPreempted = scope.notables.some(
    (one) =>
      one.kind === 'stepDown' &&
      one.server === server &&
      one.eventIndex > since &&
      one.eventIndex <= (until ?? Infinity),
  );
  return wasPreempted && leadsAt(since) && !leadsAt(scope.eventIndex);
}

export function describeStepDown(scope: OutcomeScope): Sentence {
  const { snapshot, since, actions } = scope;
  const former = listServers(snapshot).find((server) =>
    hasSteppedDown(scope, { server, since, until: null }),
  );
  return former && actions.length > 0
    ? `${formatAddress(former)} saw a higher ballot, and stepped down`
    : null;
}

/** Min needs a further request to pass what a server has caught up on. Instances then draws the whole outage. */
export function describeFreedSlots(scope: OutcomeScope): Sentence {
  if (choosePicture(scope).picture !== 'instances') return null;
  const { min } = getStanding(scope, scope.since);
  const catchUps = listCatchUps(scope).filter(
    (one) =>
      one.followsRepair &&
      one.until !== null &&
      min <= (one.missed.at(-1) as number) &&
      canBeForgotten(scope, one),
  );
  return describeCatchUp({ ...scope, catchUps, request: undefined });
}

export const describeLostDisk = ({ snapshot }: OutcomeScope): Sentence =>
  listConnected(snapshot)
    .map((server) => describeLostSlot(snapshot, server))
    .find(Boolean) ?? null;

/** It is plain that a server which is down or cut off falls behind, so one of them must be neither. */
export function describeLags(scope: OutcomeScope): Sentence {
  const { snapshot } = scope;
  const lags = sort(
    listOpenLags(scope).filter(({ server }) => isUp(snapshot.world, server)),
    ({ server }) => server,
  );
  const connected = listConnected(snapshot);
  if (!lags.some(({ server }) => connected.includes(server))) return null;
  const [first = '', second, third] = lags.map(
    (lag) =>
      phrase`${formatAddress(lag.server)} has yet to learn ${nameSlots(scope, ...listLackingSlots(lag))}`,
  );
  if (third)
    return `${formatServers(lags.map(({ server }) => server))} are still behind the others`;
  return second ? phrase`${first}, and ${second}` : first;
}
