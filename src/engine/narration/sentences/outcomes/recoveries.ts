/*
 * Sentences for a run's closing caption that say how the cluster recovered from a fault, through a
 * new leader or a catch-up, and which servers are still behind.
 */

import { sort } from 'd3-array';
import { getSlotFacts } from '#protocols/api/historyVariables';
import { getProtocol } from '#protocols/registry/protocols';
import { isProposing } from '#protocols/registry/serverQueries';
import { type PhraseOrString, phrase } from '#protocols/shared/phrase';
import { formatServers, nameValue } from '#protocols/shared/ruleText';
import { NO_OP } from '#protocols/shared/value';
import { type Address, formatAddress } from '#simulator/address';
import { listLackingSlots } from '../../../history/lagTrace.ts';
import type { NotableEvent } from '../../../history/runTrace.ts';
import { getStanding, MAX_SLOT_EVENTS, sliceBetween } from '../../../history/traceQueries.ts';
import type { Snapshot } from '../../../scenario/run.ts';
import { listConnected, listServers } from '../../../snapshot/connectedServers.ts';
import { hasYetToApply } from '../../../snapshot/logMarkers.ts';
import { isMissing } from '../../../snapshot/missingSlots.ts';
import { isUp } from '../../../snapshot/obstacles.ts';
import { getLeaders } from '../../../snapshot/requestOutlook.ts';
import { findConnectedLeader } from '../../facts/busyRunQueries.ts';
import { cite, citeMessage, type Evidence, joinEvidence } from '../../facts/evidence.ts';
import { getTakeoverEvidence } from '../../facts/focus/outcomeEvidence.ts';
import type { OutcomeScope } from '../../facts/focus/outcomeScope.ts';
import { getCause } from '../../facts/recentEvents.ts';
import {
  type CatchUp,
  type CatchUpSource,
  findCatchUpSource,
  listOpenLags,
} from '../../facts/slots/catchUps.ts';
import { getDecidedValue } from '../../facts/slots/slotFacts.ts';
import { describeLostSlot } from '../describeLostSlot.ts';
import { describeMissingMajority } from '../oneWayCuts.ts';
import { hasOrHave, nameSlots, nameTakeover, type Sentence } from './names.ts';

export function describeTakeover(scope: OutcomeScope): Sentence {
  const { takeover, requests } = scope;
  if (!takeover) return null;
  const choice = requests
    .flatMap((one) => one.choice ?? [])
    .find(
      ({ ballot, eventIndex }) =>
        ballot.server === takeover.leader && eventIndex >= takeover.eventIndex,
    );
  return cite(
    choice
      ? phrase`${nameTakeover(takeover)}, and got ${nameValue(choice.value)} chosen`
      : nameTakeover(takeover),
    { ...getTakeoverEvidence(scope, takeover), slot: choice?.slot ?? null },
  );
}

/**
 * Returns the closing-caption sentence that explains why a server that was cut off became leader
 * after the repair, although the others had a leader. It timed out while cut off, and came back
 * with a higher ballot.
 */
export function describeReturningCandidate(scope: OutcomeScope): Sentence {
  const { takeover, snapshot, trace } = scope;
  if (!takeover || takeover.leader !== findConnectedLeader(snapshot)) return null;
  const { leader, eventIndex } = takeover;
  const election = trace.attempts.findLast(
    ({ slot, succeededAt }) => slot === null && succeededAt === eventIndex,
  );
  if (!election?.followsTimeout) return null;
  const { servers } = getStanding(scope, election.startedAt);
  const stepDown = scope.notables.find(
    ({ kind, server }) => kind === 'stepDown' && servers[server - 1]?.isLeader,
  );
  const isDeposedByIt = stepDown && getCause(scope, stepDown.eventIndex)?.from === leader;
  if (!servers[leader - 1]?.isCutOff || !isDeposedByIt) return null;
  return cite(
    `${formatAddress(leader)} timed out while cut off, and its higher ballot deposed ${formatAddress(stepDown.server)}`,
    { server: leader },
  );
}

export function describeNewLeader({ takeover, snapshot }: OutcomeScope): Sentence {
  const leader = findConnectedLeader(snapshot);
  return takeover && leader !== undefined
    ? cite(`${formatAddress(leader)} leads now`, { server: leader })
    : null;
}

/**
 * If the leader that the closing caption's first sentence names has since been replaced, returns a
 * sentence that names the current leader.
 */
export function describeLaterLeader({ takeover, snapshot, events }: OutcomeScope): Sentence {
  const leader = findConnectedLeader(snapshot);
  if (!takeover || leader === undefined || leader === takeover.leader) return null;
  const name = formatAddress(leader);
  const wasElectedLater = events.some(
    (one) => one.kind === 'lead' && one.server === leader && one.eventIndex > takeover.eventIndex,
  );
  return cite(wasElectedLater ? phrase`since then, ${name} has taken over` : `${name} leads now`, {
    server: leader,
  });
}

/**
 * Returns a sentence that says who won a leader election that no fault or repair caused, such as
 * one after lost heartbeats. It applies if the election came after the last request ended, or has
 * left two servers believing that they lead.
 */
export function describeLatestElection(scope: OutcomeScope): Sentence {
  const { takeover, events, requests, snapshot, trace } = scope;
  const election = events.findLast(({ kind }) => kind === 'lead');
  const leader = findConnectedLeader(snapshot);
  if (takeover || election?.kind !== 'lead' || election.server !== leader) return null;
  const { eventIndex } = election;
  const isFirst = trace.notables.find(({ kind }) => kind === 'lead')?.eventIndex === eventIndex;
  const rival = getLeaders(snapshot.world).find((one) => one !== leader);
  const isOldNews = rival === undefined && eventIndex < (requests[0]?.endedAt ?? 0);
  if (isFirst || isOldNews) return null;
  const belief =
    rival === undefined ? '' : `, but ${formatAddress(rival)} still believes that it leads`;
  return cite(`${formatAddress(leader)} won the latest election${belief}`, { server: leader });
}

/**
 * Returns the closing-caption sentence saying that a second server still believes that it leads.
 * This happens because a partitioned leader hears nothing, and because a PMMC leader finds out only
 * when it next proposes.
 */
export function describeDeposedLeader(scope: OutcomeScope): Sentence {
  const { snapshot, since, takeover } = scope;
  const leader = findConnectedLeader(snapshot);
  const deposed = getLeaders(snapshot.world).find((one) => one !== leader);
  if (leader === undefined || deposed === undefined) return null;
  // One fault may elect two of the followers, one after the other.
  const { servers } = getStanding(scope, Math.max(0, since - 1));
  const belief = servers[deposed - 1]?.isLeader
    ? 'still believes that it leads'
    : `${takeover ? 'also won' : 'won'} an election, and believes that it leads`;
  const limit = listConnected(snapshot).includes(deposed)
    ? ''
    : `, but ${describeMissingMajority(snapshot, deposed)}`;
  return cite(`${formatAddress(deposed)} ${belief}${limit}`, { server: deposed });
}

/**
 * If two servers believe that they lead, returns a sentence that names both. It is for a closing
 * caption whose first sentence names neither.
 */
export function describeRivalLeaders({ snapshot }: OutcomeScope): Sentence {
  const leader = findConnectedLeader(snapshot);
  const deposed = getLeaders(snapshot.world).find((one) => one !== leader);
  if (leader === undefined || deposed === undefined) return null;
  return cite(
    `${formatAddress(leader)} leads now, but ${formatAddress(deposed)} also considers itself the leader`,
    { server: deposed },
  );
}

/**
 * Returns the closing-caption sentence on how a server caught up after the user brought it back.
 * Returns null if the server missed only one slot and the caption also covers that slot's first
 * decision, which is then the more informative thing to report.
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
  const source = findCatchUpSource(scope, first);
  const report = citeMessage(decisions.find((one) => one.report)?.report);
  const evidence: Evidence = {
    server,
    slot: decisions.at(-1)?.slot ?? null,
    citations: report,
    state: 'cells',
  };
  const behind = catchUps.find((one) =>
    hasYetToApply(snapshot, one.server, one.missed.at(-1) as number),
  );
  if (behind)
    return cite(
      phrase`${formatAddress(behind.server)} has decided ${nameSlots(scope, ...behind.missed)}, but has not yet applied all that it missed`,
      { server: behind.server, slot: behind.missed.at(-1) ?? null, state: 'cells' },
    );
  if (catchUps.length === 1 && hasProposedNoOps(scope, first)) {
    const promises = source.server
      ? phrase`${formatAddress(source.server)}’s promises`
      : phrase`the promises`;
    return cite(
      phrase`${formatAddress(server)} caught up on ${slots}: it proposed no-ops, but ${promises} brought the chosen values`,
      evidence,
    );
  }
  const isBeforeRequest = missed.every((slot) => slot < (request?.choice?.slot ?? -1));
  if (answerer && answer && isBeforeRequest)
    return cite(
      phrase`${formatAddress(server)} caught up on ${slots}${nameMeans(source, missed)} before it answered ${formatAddress(answer.to)}`,
      { ...evidence, citations: [...report, ...citeMessage(answer)] },
    );

  const servers = catchUps.map((one) => one.server);
  const subject = `${formatServers(servers)} ${hasOrHave(servers)}`;
  if (catchUps.some((one) => String(one.missed) !== String(missed)))
    return cite(
      `${subject} caught up on the ${getProtocol(snapshot.protocol).slotName}s that they missed`,
      evidence,
    );
  const choice = request?.choice;
  const wasLeftOut =
    choice &&
    String(missed) === String(choice.slot) &&
    !servers.some((one) => hasVoted(snapshot, one, choice.slot));
  if (wasLeftOut)
    return cite(
      phrase`${nameValue(choice.value)} was chosen without ${formatServers(servers)}, which caught up afterwards`,
      evidence,
    );
  const stepDown = findStepDown(scope, first);
  if (servers.length === 1 && stepDown)
    return cite(
      phrase`${formatAddress(server)} saw a higher ballot, stepped down, and caught up on ${slots}`,
      joinEvidence(
        {
          ...evidence,
          citations: citeMessage(getCause(scope, stepDown.eventIndex), 'higherBallot'),
        },
        evidence,
      ),
    );
  const how = servers.length === 1 ? describeLearning(scope, first, source) : null;
  return cite(phrase`${subject} caught up on ${slots}${how ? phrase`: ${how}` : ''}`, evidence);
}

/**
 * Returns the words for where a server learned the slots that it missed: " from S2" for decisions,
 * or " from S2’s promises" for votes. Returns an empty string if there was no single source.
 */
function nameOrigin({ kind, server }: CatchUpSource, missed: readonly number[]): PhraseOrString {
  if (server === null) return '';
  const name = formatAddress(server);
  if (kind === 'decisions') return ` from ${name}`;
  return missed.length === 1 ? phrase` from ${name}’s promise` : phrase` from ${name}’s promises`;
}

/**
 * Returns the words for how a server caught up, to go in the middle of a sentence. Examples are "
 * from S2" and " in a round of its own, from S2’s promise,". Promises alone decide nothing, so they
 * are mentioned only together with the rounds.
 */
function nameMeans(source: CatchUpSource, missed: readonly number[]): PhraseOrString {
  const origin = nameOrigin(source, missed);
  if (source.kind !== 'rounds') return origin;
  return phrase` in ${missed.length === 1 ? 'a round' : 'rounds'} of its own${origin && phrase`,${origin},`}`;
}

/**
 * Returns a clause that says how a server got the values that it had missed, or null if there is
 * nothing to add.
 */
function describeLearning(
  { snapshot }: OutcomeScope,
  { missed }: CatchUp,
  source: CatchUpSource,
): PhraseOrString | null {
  const value = missed.length === 1 ? getDecidedValue(snapshot, missed[0] as number) : undefined;
  const origin = nameOrigin(source, missed);
  if (source.kind !== 'rounds')
    return origin
      ? phrase`it learned ${value === undefined ? 'the values' : nameValue(value)}${origin}`
      : null;
  if (value === undefined) return 'it ran rounds of its own';
  if (!origin) return 'it ran a round of its own';
  return phrase`it ran a round of its own, and adopted ${nameValue(value)}${origin}`;
}

/**
 * Whether a lagging server learned several slots by running its own rounds, in each of which it set
 * out to propose a no-op and then adopted another value.
 */
function hasProposedNoOps(
  { trace }: OutcomeScope,
  { server, since, until, decisions }: CatchUp,
): boolean {
  const attempts = sliceBetween(
    trace.attempts,
    ({ startedAt }) => startedAt,
    since,
    until ?? since,
    MAX_SLOT_EVENTS,
  );
  const adoptedAt = attempts
    .filter((one) => one.server === server && one.ownValue === NO_OP && one.value !== NO_OP)
    .map(({ succeededAt }) => succeededAt);
  return (
    decisions.length > 1 &&
    decisions.every(({ eventIndex, report }) => report && adoptedAt.includes(eventIndex))
  );
}

const hasVoted = ({ facts }: Snapshot, server: Address, slot: number): boolean =>
  getSlotFacts(facts, slot).ballots.some(({ acceptors }) => acceptors.includes(server));

function findStepDown(
  scope: OutcomeScope,
  { server, since, until }: Pick<CatchUp, 'server' | 'since' | 'until'>,
): NotableEvent | undefined {
  const leadsAt = (at: number): boolean =>
    getStanding(scope, at).servers[server - 1]?.isLeader === true;
  const stepDown = scope.notables.find(
    (one) =>
      one.kind === 'stepDown' &&
      one.server === server &&
      one.eventIndex > since &&
      one.eventIndex <= (until ?? Infinity),
  );
  return leadsAt(since) && !leadsAt(scope.eventIndex) ? stepDown : undefined;
}

export function describeStepDown(scope: OutcomeScope): Sentence {
  const { snapshot, since, actions } = scope;
  const [stepDown] = listServers(snapshot).flatMap(
    (server) => findStepDown(scope, { server, since, until: null }) ?? [],
  );
  if (!stepDown || actions.length === 0) return null;
  const { server, eventIndex } = stepDown;
  const citations = citeMessage(getCause(scope, eventIndex), 'higherBallot');
  return cite(`${formatAddress(server)} saw a higher ballot, and stepped down`, {
    server,
    citations,
  });
}

/**
 * If the user's latest action restarted a server with an empty disk, returns a sentence that says
 * so. This explains any state that the server lacks.
 */
export function describeEmptyRestart({ actions, events }: OutcomeScope): Sentence {
  const restart = events.findLast(
    (one) => one.kind === 'restart' && one.eventIndex === actions.at(-1)?.eventIndex,
  );
  if (restart?.kind !== 'restart' || !restart.hasLostDisk) return null;
  return cite(`${formatAddress(restart.server)} is back, but with an empty disk`, {
    server: restart.server,
  });
}

export function describeLostDisk({ snapshot }: Pick<OutcomeScope, 'snapshot'>): Sentence {
  for (const server of listConnected(snapshot)) {
    const loss = describeLostSlot(snapshot, server);
    if (loss) return cite(loss, { server, state: 'cells' });
  }
  return null;
}

/**
 * Returns the closing-caption sentence that names the running servers that still lack decisions.
 * Returns null if all of them are cut off from a majority, because it is obvious that such servers
 * fall behind.
 */
export function describeLags(scope: OutcomeScope): Sentence {
  const { snapshot } = scope;
  // After an early Done, a server can forget a slot that it never learned. It then no longer waits for that slot.
  const lags = sort(listOpenLags(scope), ({ server }) => server)
    .map((lag) => ({
      server: lag.server,
      slots: listLackingSlots(lag).filter((slot) => isMissing(snapshot, lag.server, slot)),
    }))
    .filter(({ server, slots }) => slots.length > 0 && isUp(snapshot.world, server));
  const connected = listConnected(snapshot);
  const main = lags.find(({ server }) => connected.includes(server));
  if (!main) return null;
  const { slots } = main;
  const evidence = { server: main.server, slot: slots[0] ?? null, state: 'cells' } as const;
  const servers = lags.map(({ server }) => server);
  const wait = describeWait(snapshot, servers);
  if (lags.some((lag) => String(lag.slots) !== String(slots)))
    return cite(phrase`${formatServers(servers)} are still behind the others${wait}`, evidence);
  const values = slots.length === 1 ? 'value' : 'values';
  return cite(
    phrase`${formatServers(servers)} ${hasOrHave(servers)} not yet learned the ${values} of ${nameSlots(scope, ...slots)}${wait}`,
    evidence,
  );
}

/**
 * Returns a clause that says what lagging servers are waiting for in order to catch up. Returns an
 * empty string if one of them is already trying to catch up.
 */
function describeWait(snapshot: Snapshot, servers: readonly Address[]): PhraseOrString {
  const { world, protocol } = snapshot;
  const isTrying = world.nodes.some(
    ({ address, state }) => servers.includes(address) && state && isProposing(state),
  );
  if (isTrying) return '';
  const subject = servers.length === 1 ? 'it waits' : 'they wait';
  if (getProtocol(protocol).commandRole === 'leader') return `: ${subject} to hear from a leader`;
  return phrase`: ${subject} for a decision or a new ${world.clerks.length > 0 ? 'request' : 'proposal'}`;
}
