/*
 * Sentences for a run's closing caption that say what result a client or a proposer got in the end.
 */

import { max } from 'd3-array';
import type { ClerkCall } from '#protocols/api/clerkCalls';
import { getSlotFacts } from '#protocols/api/historyVariables';
import { getMessageCategory } from '#protocols/registry/messages';
import { getProtocol } from '#protocols/registry/protocols';
import { formatBallot, isSameBallot } from '#protocols/shared/ballot';
import { decodeOperation, encodeOperation } from '#protocols/shared/kv/index';
import { listNamedValues, phrase } from '#protocols/shared/phrase';
import {
  formatServers,
  formatShortValue,
  formatValue,
  nameValue,
} from '#protocols/shared/ruleText';
import { formatAddress } from '#simulator/address';
import { listSentBetween } from '../../../history/traceQueries.ts';
import { listLatestCalls } from '../../../snapshot/latestCalls.ts';
import { findObstacleClause, isOrAre } from '../../../snapshot/obstacles.ts';
import { cite, citeMessage, type Statement } from '../../facts/evidence.ts';
import type { RequestRoute } from '../../facts/explainRequest.ts';
import { getAnswerEvidence } from '../../facts/focus/outcomeEvidence.ts';
import type { OutcomeScope } from '../../facts/focus/outcomeScope.ts';
import { inSlotIfSeveral, type Sentence } from './names.ts';

export function describeRetry(scope: OutcomeScope): Sentence {
  const { records, snapshot, hasBug } = scope;
  const request = [scope.request, ...scope.requests].find(
    (one) => one?.retry && Number.isFinite(one.endedAt),
  );
  if (!request?.retry || !request.answer) return null;
  const { retry, answer, attempts } = request;
  const value = nameValue(request.value);
  const client = formatAddress(retry.from);
  const server = formatAddress(retry.to);
  const isCached = records
    .recordAt(answer.sentEventIndex)
    ?.explanations.some(({ rule }) => rule.endsWith('.duplicate'));
  const isFreshRead = !isCached && decodeOperation(request.value)?.op === 'get';
  const evidence = {
    ...getAnswerEvidence(request),
    citations: [...citeMessage(retry), ...citeMessage(answer)],
  };
  if (hasBug || isFreshRead) return cite(`${client} retried, and ${server} answered`, evidence);
  if (isCached)
    return cite(
      phrase`${client} retried, and ${server} answered from its duplicate table, so ${value} was applied only once`,
      evidence,
    );
  const heard = attempts.filter(({ fate, sentAt }) => fate === 'received' && sentAt < retry.sentAt);
  const reachedOnlyFollowers =
    getProtocol(snapshot.protocol).commandRole === 'leader' &&
    heard.length > 0 &&
    heard.every(({ to, hadEffect }) => to !== retry.to && !hadEffect);
  return cite(
    reachedOnlyFollowers
      ? phrase`followers do not propose, so ${client} retried, and the leader ${server} applied ${value} once`
      : phrase`${client} retried, and ${server} applied ${value} once`,
    evidence,
  );
}

const describeResult = ({ result }: ClerkCall): string =>
  result === null ? 'found nothing' : `returned ${formatShortValue(result)}`;

/** Returns a clause that gives the result of a Get, such as "C1’s Get returned x". */
export const describeGet = (call: ClerkCall): string =>
  `${formatAddress(call.clerk)}’s Get ${describeResult(call)}`;

/**
 * Returns the closing-caption sentence that gives the result of the latest Get. A Get that was
 * answered before a server finished catching up is left out, because it would seem to have waited
 * for that. After a fault, a Get is also left out unless it was the last request to end.
 */
export function describeGetResult(scope: OutcomeScope): Sentence {
  const { snapshot, requests, catchUps, actions } = scope;
  const recoveredAt = max(catchUps, ({ followsRepair, until }) => (followsRepair ? until : 0)) ?? 0;
  const answered = requests
    .filter(({ endedAt, retry }) => retry || endedAt >= recoveredAt)
    .filter((one) => actions.length === 0 || one === requests[0]);
  const findRequest = (call: ClerkCall): RequestRoute | undefined =>
    answered.find(({ value }) => value === encodeOperation(call));
  const get = listLatestCalls(snapshot).findLast(
    (call) => call.op === 'get' && call.returnedAt !== null && findRequest(call),
  );
  const request = get && findRequest(get);
  if (!request) return null;
  const evidence = getAnswerEvidence(request);
  const { choice } = request;
  if (!choice) return cite(describeGet(get), evidence);
  const subject = `${formatAddress(get.clerk)}’s Get`;
  // Next to a notice that no majority is available, the bare result would suggest that a read needs
  // no majority.
  if (findObstacleClause(snapshot)) {
    const atChoice = scope.records.snapshotAt(choice.eventIndex);
    if (!atChoice || findObstacleClause(atChoice)) return null;
    return cite(phrase`${subject} was chosen earlier, and ${describeResult(get)}`, evidence);
  }
  // Next to a later write, the bare result would suggest that the write was lost.
  const hasLaterRequest = requests.some((one) => one.choice && one.choice.slot > choice.slot);
  const place = hasLaterRequest ? ', earlier in the log,' : '';
  return cite(`${subject}${place} ${describeResult(get)}`, evidence);
}

export function describeWaitingClients({ snapshot }: OutcomeScope): Sentence {
  const clients = listLatestCalls(snapshot).flatMap(({ clerk, returnedAt }) =>
    returnedAt === null ? clerk : [],
  );
  return clients.length > 0
    ? cite(`${formatServers(clients)} ${isOrAre(clients.length)} still waiting`, {})
    : null;
}

/**
 * If a value was proposed directly at a server, returns the closing-caption sentence that says what
 * is chosen in its slot.
 */
export function describeProposalResult(scope: OutcomeScope): Sentence {
  const { request, snapshot } = scope;
  if (!request || request.attempts.length > 0) return null;
  const { slot, value, first } = request;
  const { chosen } = getSlotFacts(snapshot.facts, slot ?? -1);
  const [choice, again] = chosen;
  const where = inSlotIfSeveral(scope, slot ?? undefined);
  if (!choice) {
    const hasCrashed = snapshot.world.nodes[first.from - 1]?.status === 'crashed';
    const reason = hasCrashed ? `, and its proposer ${formatAddress(first.from)} is down` : '';
    return cite(phrase`${nameValue(value)} is not chosen${where} so far${reason}`, {
      server: first.from,
      slot,
    });
  }
  const ballots =
    again?.value === choice.value
      ? `in both ballots, ${formatBallot(choice.ballot)} and ${formatBallot(again.ballot)}`
      : `in ballot ${formatBallot(choice.ballot)}`;
  return cite(
    phrase`${nameValue(choice.value)} is chosen${where && phrase`${where},`} ${ballots}`,
    {
      server: choice.ballot.server,
      slot,
    },
  );
}

/**
 * Says which server answered the request that the closing caption is about, and what it returned if
 * it was a Get.
 */
export const describeAnswer = (scope: OutcomeScope): Sentence =>
  describeAnswerTo(scope, scope.request);

/**
 * Returns a sentence that says who answered the latest of several requests, unless the closing
 * caption's `first` sentence is already about that request or its client. Playback does not pause
 * at that answer, so no other caption would mention it.
 */
export function describeLatestAnswer(scope: OutcomeScope, first?: Statement): Sentence {
  const { requests, actions, catchUps, trace } = scope;
  const [latest, ...earlier] = requests;
  if (!first || !latest?.answer || earlier.length === 0) return null;
  const client = latest.answer.to;
  const isUnique = earlier.every(({ value }) => formatValue(value) !== formatValue(latest.value));
  const citesClient = first.evidence.citations.some(({ ids }) =>
    ids.some((id) => trace.messages[id - 1]?.to === client),
  );
  const isTold = citesClient || (isUnique && listNamedValues(first.text).includes(latest.value));
  const isOldNews =
    actions.some(({ eventIndex }) => eventIndex > latest.endedAt) ||
    catchUps.some(({ until }) => (until ?? 0) > latest.endedAt);
  return isTold || isOldNews ? null : describeAnswerTo(scope, latest);
}

function describeAnswerTo({ snapshot }: OutcomeScope, request: RequestRoute | undefined): Sentence {
  if (!request?.answer || !Number.isFinite(request.endedAt)) return null;
  const { from, to } = request.answer;
  const get = snapshot.facts.calls.findLast(
    (call) => call.op === 'get' && encodeOperation(call) === request.value,
  );
  const answered = get
    ? `Get, which ${describeResult(get)}`
    : phrase`request ${nameValue(request.value)}`;
  return cite(
    phrase`${formatAddress(from)} answered ${formatAddress(to)}’s ${answered}`,
    getAnswerEvidence(request),
  );
}

/**
 * Returns a remark that a leader skipped phase 1 for the request. Returns null for the first slot
 * of the leader's ballot, which did need a phase 1, and if a bug is enabled.
 */
export function describeBallotReuse(scope: OutcomeScope): string | null {
  const { snapshot, request, trace, eventIndex, hasBug } = scope;
  if (hasBug || !request?.choice || !getProtocol(snapshot.protocol).hasLeader) return null;
  const { slot, ballot } = request.choice;
  const [previous] = getSlotFacts(snapshot.facts, slot - 1).chosen;
  if (!previous || !isSameBallot(previous.ballot, ballot)) return null;
  // The first slot of a new configuration needs the promises of its acceptors.
  const hasRunPhase1 = listSentBetween(trace, request.first.sentEventIndex, eventIndex).some(
    ({ message }) => getMessageCategory(message) === 'prepare',
  );
  if (hasRunPhase1) return null;
  return `${formatAddress(ballot.server)} needed no new phase 1: ballot ${formatBallot(ballot)} covers this slot too`;
}
