import { bisectLeft, group, max, min } from 'd3-array';
import { binarySearchFirst } from '#lib/binarySearch';
import { isJsonEqual } from '#lib/json';
import { type ChosenValue, getSlotFacts } from '#protocols/api/historyVariables';
import { getConfigurations, getQuorumSizeAt } from '#protocols/registry/members';
import { getMessageBallot, getMessageCategory } from '#protocols/registry/messages';
import { describeMessage, isRoutineMessage } from '#protocols/registry/presenters';
import { getProtocol } from '#protocols/registry/protocols';
import { type Ballot, compareBallots, formatBallot, isSameBallot } from '#protocols/shared/ballot';
import { hasCategoryTrait } from '#protocols/shared/categoryTraits';
import { NO_OP, type Value } from '#protocols/shared/value';
import type { Vote } from '#protocols/shared/vote';
import type { Address } from '#simulator/address';
import { createAppendOnlyIndex, getItemsAt } from '../../../history/appendOnlyIndex.ts';
import type { Attempt } from '../../../history/attemptTrace.ts';
import {
  getMessageFateAt,
  type NotableEvent,
  type TracedMessage,
} from '../../../history/runTrace.ts';
import type { ProposalEvent, SlotEvent } from '../../../history/slotTrace.ts';
import type { Snapshot } from '../../../scenario/run.ts';
import { getHighestSlot } from '../../../snapshot/logCells.ts';
import { explainRun } from '../explainRun.ts';
import { getRequestedAt } from '../openRound.ts';
import { isRepair, type RunSource } from '../recentEvents.ts';
import { listMessagesSentAt } from '../traceSelections.ts';
import { type BallotProposal, findSlotBallot } from './slotVotes.ts';

/**
 * The ballots that competed for one slot, and what became of them. Both the timeline's *Ballots*
 * view and the caption are built from this.
 */
export interface Contest {
  readonly slot: number;
  /** The first event at which one of `ballots` sent a prepare or an accept for the slot. */
  readonly firstEvent: number;
  readonly lastEvent: number;
  /**
   * The slot's ballots, in the order in which they began. If there are very many, only the latest
   * are listed.
   */
  readonly ballots: readonly ContestBallot[];
  /** A summary of the older ballots that `ballots` leaves out, if there are any. */
  readonly earlier?: EarlierBallots | undefined;
  /**
   * For each value chosen in the slot, the first time that it was chosen. There is more than one
   * entry only if a bug is enabled.
   */
  readonly choices: readonly ChosenValue[];
}

interface EarlierBallots {
  readonly count: number;
  readonly first: Ballot;
  /**
   * Every value that a server has set out to propose in the slot, including in the older ballots
   * that are summarized here.
   */
  readonly values: readonly Value[];
}

/**
 * One use of a ballot number by a proposer. The same ballot number can be used several times after
 * a lost disk or with a bug.
 */
export interface ContestBallot {
  readonly ballot: Ballot;
  /**
   * The server that used the ballot. This is the server named in the ballot number, unless a bug
   * lets servers share ballots.
   */
  readonly proposer: Address;
  readonly startedAt: number;
  /** The value that the proposer set out to propose. Null for a leader, whose phase 1 is not about one value. */
  readonly ownValue: Value | null;
  /** The ballot's prepares and accepts, and the replies to them. */
  readonly messages: readonly TracedMessage[];
  /** What the ballot proposed in phase 2. Null until then. */
  readonly proposal: ContestProposal | null;
  /**
   * The event at which the proposer learned the slot's decision and therefore skipped phase 2, or
   * null if that has not happened.
   */
  readonly abandonedAt: number | null;
  /** The event at which the ballot's proposer began its next ballot, or null. */
  readonly supersededAt: number | null;
}

interface ContestProposal extends Pick<BallotProposal, 'value' | 'basis'> {
  readonly eventIndex: number;
  /**
   * The highest vote that the promises of phase 1 reported. `beaten` is the highest reported vote
   * for a different value.
   */
  readonly highest: Vote | null;
  readonly beaten: Vote | null;
}

/**
 * How many of a slot's latest ballots are examined. Dueling proposers may produce ballots forever,
 * and even the widest window cannot show this many.
 */
export const MAX_BALLOTS_IN_VIEW = 24;
/** A slot in which no ballot has begun for this many events is no longer contested. */
const MAX_CONTEST_EVENTS = 3000;
const MAX_EVENTS_SINCE_REQUEST = 300;
/** How many of the latest slots are searched for competing ballots. */
const MAX_RECENT_SLOTS = 6;

/**
 * An index of the prepares and accepts by slot. A leader's prepares cover all slots, so they have
 * the key `'all'`.
 */
const indexRequests = createAppendOnlyIndex(({ message }: TracedMessage) => {
  const { category, slots, coversAllSlots } = describeMessage(message);
  if (!hasCategoryTrait(category, 'phaseRequest')) return null;
  return coversAllSlots ? 'all' : (slots?.[0] ?? null);
});

const indexAttempts = createAppendOnlyIndex(({ slot }: Attempt) => slot ?? 'all');

const indexBallots = createAppendOnlyIndex(
  ({ slot, ballot }: Attempt) => `${slot ?? 'all'} ${formatBallot(ballot)}`,
);

const indexProposals = createAppendOnlyIndex((event: SlotEvent) =>
  event.kind === 'proposal' ? `${event.server} ${event.slot}` : null,
);

const indexDecisions = createAppendOnlyIndex(({ kind, seq }: NotableEvent) =>
  kind === 'decide' ? seq : null,
);

const indexRestarts = createAppendOnlyIndex(({ kind, server }: NotableEvent) =>
  kind === 'restart' ? server : null,
);

/**
 * Whether the message is an extra copy made by the network or the user, as opposed to a message
 * that its sender really sent.
 */
export const isCopy = ({ uncounted, from, to }: TracedMessage): boolean =>
  uncounted === true && from !== to;

/**
 * If the message is a duplicate made by the network or the user, returns the original. Otherwise
 * returns the message itself.
 */
export function findOriginal(
  { trace }: Pick<RunSource, 'trace'>,
  traced: TracedMessage,
): TracedMessage {
  if (!isCopy(traced)) return traced;
  for (let id = traced.id - 1; id > 0; id--) {
    const earlier = trace.messages[id - 1] as TracedMessage;
    const hasSameEnds = earlier.from === traced.from && earlier.to === traced.to;
    if (hasSameEnds && !isCopy(earlier) && isJsonEqual(earlier.message, traced.message))
      return earlier;
  }
  return traced;
}

/**
 * Returns a key that identifies one use of a ballot. Prepares and accepts have the same key if one
 * server sent them in the same ballot and did not restart in between.
 */
function getBallotKey(source: RunSource, request: TracedMessage): string {
  const { trace } = source;
  const { message, from, sentEventIndex } = findOriginal(source, request);
  const restarts = getItemsAt(trace.notables, indexRestarts(trace.notables).get(from) ?? []);
  const restart = restarts.findLast(({ eventIndex }) => eventIndex <= sentEventIndex);
  return `${formatBallot(getMessageBallot(message))} ${from} ${restart?.eventIndex}`;
}

/**
 * Returns the prepares and accepts for a slot that were sent from the event `since` up to the
 * current event. If `key` is `'all'`, returns the leaders' prepares instead.
 */
function listRequests(
  { trace: { messages }, eventIndex }: RunSource,
  key: number | 'all',
  since = 0,
  limit = Infinity,
): readonly TracedMessage[] {
  const indexes = indexRequests(messages).get(key) ?? [];
  const countUpTo = (at: number): number =>
    binarySearchFirst(
      indexes.length,
      (rank) => (messages[indexes[rank] as number] as TracedMessage).sentEventIndex > at,
    );
  const start = countUpTo(since - 1);
  return getItemsAt(messages, indexes.slice(start, Math.min(countUpTo(eventIndex), start + limit)));
}

/**
 * Gives access to a slot's rounds, or to the leader elections if `key` is `'all'`, in the order in
 * which they began. `at` returns the one at a position in that order, and `countUpTo` counts those
 * that had begun by an event. `findRanks` returns the positions of those that used a ballot.
 */
function selectAttempts({ trace: { attempts } }: RunSource, key: number | 'all') {
  const indexes = indexAttempts(attempts).get(key) ?? [];
  const at = (rank: number): Attempt | undefined => attempts[indexes[rank] ?? -1];
  const countUpTo = (eventIndex: number): number =>
    binarySearchFirst(indexes.length, (rank) => (at(rank) as Attempt).startedAt > eventIndex);
  const findRanks = (ballot: Ballot): number[] =>
    (indexBallots(attempts).get(`${key} ${formatBallot(ballot)}`) ?? []).map((index) =>
      bisectLeft(indexes, index),
    );
  return { at, countUpTo, findRanks };
}

/**
 * Returns the event at which the leader election for this message's ballot began, or 0 if there is
 * no such election.
 */
function findElectionStart(source: RunSource, { message, sentEventIndex }: TracedMessage): number {
  const elections = selectAttempts(source, 'all');
  for (let rank = elections.countUpTo(sentEventIndex) - 1; rank >= 0; rank--) {
    const { ballot, startedAt } = elections.at(rank) as Attempt;
    if (isSameBallot(ballot, getMessageBallot(message))) return startedAt;
  }
  return 0;
}

/**
 * Returns the leaders' prepares from the event `since` on. It leaves out resends from before the
 * event `firstEvent` that never arrived, because a leader keeps resending its prepare for as long
 * as a server is down.
 */
function listElectionRequests(
  source: RunSource,
  since: number,
  firstEvent: number,
): readonly TracedMessage[] {
  return listRequests(source, 'all', since).filter(
    (one) =>
      one.sentEventIndex >= firstEvent || one.fate === 'received' || !isRoutineMessage(one.message),
  );
}

/** Returns, in order, the events so far at which servers learned the slot's decision. */
export function listDecisions(
  { trace, eventIndex }: RunSource,
  slot: number,
): readonly NotableEvent[] {
  const all = getItemsAt(trace.notables, indexDecisions(trace.notables).get(slot) ?? []);
  return all.filter((notable) => notable.eventIndex <= eventIndex);
}

/**
 * Caches the result of `findLatestContest` for each snapshot. This is safe because the result
 * depends only on that snapshot's past.
 */
const LATEST_CONTESTS = new WeakMap<Snapshot, Contest | null>();

/**
 * Returns the competing ballots of the recent slot that the caption and the timeline should focus
 * on, or null if there are none. The result stays the same while the losing proposer tries another
 * slot, so that the view does not switch back and forth.
 */
export function findLatestContest(source: RunSource): Contest | null {
  if (!LATEST_CONTESTS.has(source.snapshot))
    LATEST_CONTESTS.set(source.snapshot, searchRecentSlots(source));
  return LATEST_CONTESTS.get(source.snapshot) ?? null;
}

function searchRecentSlots(source: RunSource): Contest | null {
  const { trace, eventIndex, snapshot } = source;
  const { slot, requests, actions } = explainRun(source);
  const highest = getHighestSlot(snapshot);
  const recent = Array.from({ length: MAX_RECENT_SLOTS }, (_, back) => highest - back);
  // A repair after the last request is a new subject, unless it lets a late message of the contest through.
  const repair =
    requests.length === 0 ? actions.find((one) => isRepair(one) && !one.message) : undefined;
  const since = repair?.eventIndex ?? getRequestedAt(trace, eventIndex);
  for (const candidate of new Set([...recent, slot ?? highest])) {
    const contest = findContest(source, candidate);
    if (!contest) continue;
    const isOpen = candidate === slot && contest.choices.length === 0;
    if (isOpen || contest.lastEvent >= since) return contest;
  }
  return null;
}

interface ExplainedSlot
  extends Pick<RunSource, 'snapshot' | 'eventIndex'>,
    Pick<Contest, 'slot' | 'ballots'> {
  readonly requestCount: number;
}

/**
 * Caches the described ballots of the most recently requested slot, because the caption and the
 * diagram both ask about the same slot at each step.
 */
const LAST_EXPLAINED = new WeakMap<RunSource['trace'], ExplainedSlot>();

function explainBallotsOnce(
  source: RunSource,
  slot: number,
  requests: readonly TracedMessage[],
): Contest['ballots'] {
  const { trace, snapshot, eventIndex } = source;
  const requestCount = requests.length;
  const last = LAST_EXPLAINED.get(trace);
  const isSameMoment = last?.snapshot === snapshot && last.eventIndex === eventIndex;
  if (isSameMoment && last.slot === slot && last.requestCount === requestCount) return last.ballots;
  const ballots = explainBallots(source, slot, requests);
  LAST_EXPLAINED.set(trace, { snapshot, eventIndex, slot, requestCount, ballots });
  return ballots;
}

/**
 * Describes how the ballots of a slot competed. Returns null if fewer than `minBallots` were active
 * before a majority knew the slot's decision.
 * @param maxBallots how many of the latest ballots to describe. If an older ballot chose a value,
 *   the list goes back to that ballot.
 */
export function findContest(
  source: RunSource,
  slot: number,
  minBallots = 2,
  maxBallots = MAX_BALLOTS_IN_VIEW,
): Contest | null {
  const { records, eventIndex, snapshot } = source;
  const [firstRequest] = listRequests(source, slot, 0, 1);
  if (!firstRequest) return null;
  const openedAt = firstRequest.sentEventIndex;
  // Once a majority knows the decision, a further round only helps a server to catch up.
  const majority = getQuorumSizeAt(snapshot.world, slot);
  const settledAt = listDecisions(source, slot)[majority - 1]?.eventIndex ?? Infinity;

  // With a leader, a ballot begins with an election, which is for all slots.
  const { hasLeader } = getProtocol(snapshot.protocol);
  const attempts = selectAttempts(source, hasLeader ? 'all' : slot);
  const firstRank = attempts.countUpTo(openedAt - 1);
  const endRank = attempts.countUpTo(hasLeader ? Math.min(settledAt, eventIndex) : eventIndex);
  const latestStart = Math.max(openedAt, attempts.at(endRank - 1)?.startedAt ?? 0);
  if (eventIndex - latestStart > MAX_CONTEST_EVENTS) return null;
  // Later ballots make no sense without the chosen value that they must adopt, so the ballot that
  // chose it is always listed.
  const { chosen, proposed } = getSlotFacts(snapshot.facts, slot);
  const latestRank = Math.max(firstRank, endRank - maxBallots);
  const findRank = ({ ballot }: ChosenValue): number =>
    attempts.findRanks(ballot).find((rank) => rank >= firstRank && rank < endRank) ?? firstRank;
  const startRank = Math.min(latestRank, ...chosen.map(findRank));
  const earlierCount = startRank - firstRank;
  const firstEvent = earlierCount > 0 ? (attempts.at(startRank) as Attempt).startedAt : openedAt;
  if (startRank < latestRank && eventIndex - firstEvent > MAX_CONTEST_EVENTS) return null;

  const getKey = (request: TracedMessage): string => getBallotKey(source, request);
  const isPrepare = ({ message }: TracedMessage): boolean =>
    getMessageCategory(message) === 'prepare' && !isRoutineMessage(message);
  const sent = listRequests(source, slot, firstEvent);
  const electedAt = hasLeader && earlierCount === 0 ? sent : [];
  const since = min(electedAt, (one) => findElectionStart(source, one)) ?? firstEvent;
  const prepares = listElectionRequests(source, Math.min(since, firstEvent), firstEvent);
  // An earlier ballot may still send something after the first listed one has begun.
  const begun = earlierCount > 0 && new Set([...prepares, ...sent].filter(isPrepare).map(getKey));
  const isListed = (request: TracedMessage): boolean => !begun || begun.has(getKey(request));
  const [own, elections] = [sent.filter(isListed), prepares.filter(isListed)];

  const isInPlay = ({ sentEventIndex: at }: TracedMessage): boolean =>
    at >= firstEvent && (at <= settledAt || records.eventAt(at)?.type === 'call');
  const active = new Set([...own, ...elections].filter(isInPlay).map(getKey));
  const earlierActive = Math.min(earlierCount, attempts.countUpTo(settledAt) - firstRank);
  if (earlierActive + active.size < minBallots) return null;

  const named = new Set([...active, ...own.map(getKey)]);
  const requests = [...elections.filter((one) => named.has(getKey(one))), ...own];
  const ballots = explainBallotsOnce(source, slot, requests);
  // A leader goes on resending its prepare to a server that is down, which is no part of the contest.
  const lastEvent =
    max([...own, ...elections.filter(isInPlay)], (one) =>
      hasArrived(source, one) ? one.endEventIndex : one.sentEventIndex,
    ) ?? firstEvent;
  // An election for which the request had to wait comes before the slot's first message.
  const requestedAt = findRequestBefore(source, firstEvent);
  const start = Math.min(
    firstEvent,
    ...ballots.map(({ startedAt }) => startedAt).filter((at) => at >= requestedAt),
  );
  const first = getMessageBallot(firstRequest.message) as Ballot;
  return {
    slot,
    firstEvent: start,
    lastEvent,
    ballots,
    earlier: earlierCount > 0 ? { count: earlierCount, first, values: proposed } : undefined,
    choices: chosen.filter((one) => chosen.find(({ value }) => value === one.value) === one),
  };
}

/**
 * Describes the leader election to which this prepare belongs, as a `Contest` with a single ballot
 * in the next unused slot. Use it when the leader has not proposed in any slot, so that no real
 * slot shows its ballot. Returns null after a reconfiguration, because the acceptors then depend on
 * the slot.
 */
export function findElection(source: RunSource, prepare: TracedMessage): Contest | null {
  const { snapshot, eventIndex } = source;
  const since = findElectionStart(source, prepare);
  const elections = listElectionRequests(source, since, prepare.sentEventIndex);
  const key = getBallotKey(source, prepare);
  const requests = elections.filter((one) => getBallotKey(source, one) === key);
  if (requests.length === 0 || getConfigurations(snapshot.world).length > 1) return null;
  const slot = getHighestSlot(snapshot) + 1;
  const ballot = explainBallot(source, slot, requests, elections);
  return {
    slot,
    firstEvent: ballot.startedAt,
    lastEvent: eventIndex,
    ballots: [ballot],
    choices: [],
  };
}

/**
 * Describes the slot's competing ballots together with the ballots of every leader election in the
 * run, even before anything is proposed in the slot. If the run has no election, or its first
 * election was very long ago, returns only the slot's own ballots, or null.
 */
export function findContestWithElections(source: RunSource, slot: number): Contest | null {
  const contest = findContest(source, slot, 1);
  const firstEvent = listRequests(source, 'all', 0, 1)[0]?.sentEventIndex;
  if (firstEvent === undefined || source.eventIndex - firstEvent > MAX_CONTEST_EVENTS)
    return contest;
  const requests = [...listRequests(source, 'all'), ...listRequests(source, slot)];
  const whole = { firstEvent, ballots: explainBallots(source, slot, requests), earlier: undefined };
  return { slot, lastEvent: source.eventIndex, choices: [], ...contest, ...whole };
}

/**
 * How many of the latest leader elections are described for a slot that has no proposal yet. The
 * diagram cannot fit this many ballots, so more are never needed.
 */
const MAX_OPEN_ELECTIONS = 8;

/**
 * Describes the latest leader elections as the competing ballots of a slot in which nothing has
 * been proposed yet. Returns null if the slot has a proposal. It also returns null after a
 * reconfiguration, because the acceptors then depend on the slot.
 */
export function findOpenElections(source: RunSource, slot: number): Contest | null {
  const { eventIndex, snapshot } = source;
  if (listRequests(source, slot, 0, 1).length > 0 || getConfigurations(snapshot.world).length > 1)
    return null;
  const elections = selectAttempts(source, 'all');
  const oldest = elections.at(elections.countUpTo(eventIndex) - MAX_OPEN_ELECTIONS);
  const since = Math.max(oldest?.startedAt ?? 0, eventIndex - MAX_CONTEST_EVENTS);
  const recent = listRequests(source, 'all', since);
  const byBallot = group(recent, (request) => getBallotKey(source, request));
  const requests = [...byBallot.values()].slice(-MAX_OPEN_ELECTIONS).flat();
  const ballots = explainBallots(source, slot, requests);
  const firstEvent = ballots[0]?.startedAt;
  if (firstEvent === undefined) return null;
  return { slot, firstEvent, lastEvent: eventIndex, ballots, choices: [] };
}

function explainBallots(
  source: RunSource,
  slot: number,
  requests: readonly TracedMessage[],
): readonly ContestBallot[] {
  const inOrder = requests.toSorted((a, b) => a.id - b.id);
  const byBallot = group(inOrder, (request) => getBallotKey(source, request));
  return [...byBallot.values()].map((sent) => explainBallot(source, slot, sent, inOrder));
}

/**
 * Returns the event of the latest client request or user proposal, if it came shortly before
 * `eventIndex`. Otherwise returns `eventIndex`.
 */
function findRequestBefore({ trace }: RunSource, eventIndex: number): number {
  const requestedAt = getRequestedAt(trace, eventIndex);
  const isRecent = requestedAt > 0 && eventIndex - requestedAt <= MAX_EVENTS_SINCE_REQUEST;
  return isRecent ? requestedAt : eventIndex;
}

const hasArrived = ({ eventIndex }: RunSource, message: TracedMessage): boolean =>
  getMessageFateAt(message, eventIndex) === 'received';

/** Describes what one ballot did in a slot. `requests` are its own prepares and accepts, and `all` those of every ballot. */
function explainBallot(
  source: RunSource,
  slot: number,
  requests: readonly TracedMessage[],
  all: readonly TracedMessage[],
): ContestBallot {
  const first = requests[0] as TracedMessage;
  const ballot = getMessageBallot(first.message) as Ballot;
  const replies = requests.flatMap((request) => findReply(source, request) ?? []);
  const messages = [...requests, ...replies].sort((a, b) => a.id - b.id);
  const proposal = explainProposal(source, slot, ballot, messages);
  // The network's copy of an older request does not mean that its sender has moved on.
  const own = new Set(requests);
  const successor = all.find(
    (one) => one.from === first.from && one.id > first.id && !own.has(one) && !isCopy(one),
  );
  return {
    ballot,
    proposer: first.from,
    startedAt: first.sentEventIndex,
    ownValue: findOwnValue(source, slot, first),
    messages,
    proposal,
    abandonedAt: proposal ? null : findAbandonment(source, slot, first),
    supersededAt: successor?.sentEventIndex ?? null,
  };
}

/**
 * Returns the event at which this prepare's sender learned the slot's decision, provided that it
 * had not moved on to another ballot by then. Otherwise returns null. It is always null for a
 * leader, which keeps using its ballot for other slots.
 */
function findAbandonment(source: RunSource, slot: number, prepare: TracedMessage): number | null {
  if (getProtocol(source.snapshot.protocol).hasLeader) return null;
  const decision = listDecisions(source, slot).find(({ server }) => server === prepare.from);
  if (!decision) return null;
  const latest = listRequests(source, slot, prepare.sentEventIndex).findLast(
    ({ from, sentEventIndex }) => from === prepare.from && sentEventIndex < decision.eventIndex,
  );
  const wasLatest =
    latest !== undefined && getBallotKey(source, latest) === getBallotKey(source, prepare);
  return wasLatest ? decision.eventIndex : null;
}

/**
 * Returns the promise, vote or rejection that answered a prepare or an accept. Returns undefined if
 * the request has not arrived or got no reply.
 */
export function findReply(source: RunSource, request: TracedMessage): TracedMessage | undefined {
  if (!hasArrived(source, request)) return undefined;
  return listMessagesSentAt(source.trace, request.endEventIndex as number).find(
    ({ to, message }) =>
      to === request.from && hasCategoryTrait(getMessageCategory(message), 'phaseReply'),
  );
}

/**
 * Returns the value that this prepare's sender originally set out to propose, even if the prepare
 * is a retry. Returns null for a leader.
 */
function findOwnValue(source: RunSource, slot: number, prepare: TracedMessage): Value | null {
  if (getProtocol(source.snapshot.protocol).hasLeader) return null;
  const { slotEvents } = source.trace;
  const indexes = indexProposals(slotEvents).get(`${prepare.from} ${slot}`);
  const proposals = getItemsAt(slotEvents, indexes) as ProposalEvent[];
  return proposals.findLast((one) => one.eventIndex <= prepare.sentEventIndex)?.value ?? null;
}

function explainProposal(
  { snapshot, eventIndex, records, trace: { notables } }: RunSource,
  slot: number,
  ballot: Ballot,
  messages: readonly TracedMessage[],
): ContestProposal | null {
  const accept = messages.find(({ message }) => getMessageCategory(message) === 'accept');
  if (!accept) return null;
  const trace = { messages, notables };
  const position = { snapshot, eventIndex, trace, snapshotAt: records.snapshotAt };
  const votes = findSlotBallot(position, slot, ballot);
  const [sent] = describeMessage(accept.message).values;
  const proposal = votes?.proposals.find(({ value }) => value === sent?.value);
  if (!votes || !proposal) return null;

  const highest = votes.highestReport;
  const counted = votes.promises.filter(({ fate }) => fate === 'counted');
  const [beaten = null] = counted
    .flatMap(({ vote }) => (vote && vote.value !== highest?.value ? vote : []))
    .sort((a, b) => compareBallots(b.ballot, a.ballot));
  return {
    value: proposal.value,
    basis: proposal.basis,
    eventIndex: accept.sentEventIndex,
    highest,
    beaten,
  };
}

/**
 * Returns the values that servers proposed or set out to propose in the slot, but that were not
 * chosen. No-ops are left out.
 */
export function listLosers({ ballots, earlier, choices }: Contest): readonly Value[] {
  const values = ballots.flatMap(({ ownValue, proposal }) =>
    [ownValue ?? [], proposal?.value ?? []].flat(),
  );
  const isLoser = (value: Value): boolean =>
    value !== NO_OP && !choices.some((one) => one.value === value);
  return [...new Set([...(earlier?.values ?? []), ...values])].filter(isLoser);
}
