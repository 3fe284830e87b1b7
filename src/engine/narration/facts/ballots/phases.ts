import { greatest, groups } from 'd3-array';
import { getSlotFacts } from '#protocols/api/historyVariables';
import { getServerDataAt } from '#protocols/api/serverData';
import { getAcceptorsAt } from '#protocols/registry/members';
import { getMessageCategory } from '#protocols/registry/messages';
import { describeMessage } from '#protocols/registry/presenters';
import { getProtocol, getProtocolOf } from '#protocols/registry/protocols';
import { getSlotState } from '#protocols/registry/serverQueries';
import { type Ballot, compareBallots, isSameBallot } from '#protocols/shared/ballot';
import { majoritySize } from '#protocols/shared/quorum';
import type { Value } from '#protocols/shared/value';
import type { Vote } from '#protocols/shared/vote';
import type { Address } from '#simulator/address';
import { getMessageFateAt, type TracedMessage } from '../../../history/runTrace.ts';
import { countSent } from '../../../history/traceQueries.ts';
import type { Snapshot } from '../../../scenario/run.ts';
import type { RunSource } from '../recentEvents.ts';
import { getBallotFacts } from './ballotFacts.ts';
import { type Contest, type ContestBallot, findReply, listDecisions } from './contest.ts';
import { selectCountedPromises } from './countedPromises.ts';

/** One phase of a ballot: its broadcast of prepares or accepts, and how each acceptor responded. */
export interface BallotPhase {
  readonly kind: 'prepare' | 'accept';
  readonly ballot: ContestBallot;
  readonly startedAt: number;
  /** Each acceptor's response to the broadcast, in chronological order. */
  readonly responses: readonly AcceptorResponse[];
  /** The slot's acceptors, sorted by address, which is their order in the timeline. */
  readonly acceptors: readonly Address[];
  readonly majority: number;
}

export interface AcceptorResponse {
  readonly acceptor: Address;
  /**
   * What happened to the prepare or accept. `unreachable` means that the acceptor was down.
   * `ignored` means that it did not reply, for example because it had forgotten the slot.
   */
  readonly result:
    | 'promised'
    | 'accepted'
    | 'rejected'
    | 'ignored'
    | 'inFlight'
    | 'lost'
    | 'unreachable';
  /**
   * The event at which the prepare or accept arrived. If it has not arrived, the event at which it
   * was sent.
   */
  readonly eventIndex: number;
  /**
   * The prepare or accept message. It is null if the proposer called its own acceptor directly,
   * without a message.
   */
  readonly request: TracedMessage | null;
  /** The original prepare or accept, if it was lost and `request` is a resend of it. */
  readonly lostRequest?: TracedMessage | undefined;
  readonly reply?: TracedMessage | undefined;
  /** What became of the reply. A `late` one arrived when the proposer no longer needed it. */
  readonly replyFate?: 'counted' | 'late' | 'inFlight' | 'lost' | undefined;
  /** The vote that a promise reports. */
  readonly vote?: Vote | null | undefined;
  /**
   * The different value that an acceptor kept even though it replied that it had accepted. This
   * happens only with a bug.
   */
  readonly keptValue?: Value | undefined;
  /** The higher ballot that caused a rejection. */
  readonly higherBallot?: Ballot | null | undefined;
}

/**
 * Returns phase 1 and phase 2 of every ballot that competed for a slot, in the order in which the
 * phases began.
 */
export function listPhases(source: RunSource, { slot, ballots }: Contest): readonly BallotPhase[] {
  const phases = ballots.flatMap((ballot) =>
    (['prepare', 'accept'] as const).flatMap((kind) => getPhase(source, slot, ballot, kind) ?? []),
  );
  return phases.sort((a, b) => a.startedAt - b.startedAt);
}

/**
 * Returns the latest phase 2 that one of these ballots began, or the latest phase 1 if none began
 * phase 2. Only phases that began at or after the event `since`, and before the event `before`, are
 * considered.
 */
export function findFurthestPhase(
  source: RunSource,
  { slot, ballots }: Pick<Contest, 'slot' | 'ballots'>,
  since: number,
  before: number,
): BallotPhase | undefined {
  for (const kind of ['accept', 'prepare'] as const) {
    const getStart = ({ messages }: ContestBallot): number =>
      messages.find(({ message }) => getMessageCategory(message) === kind)?.sentEventIndex ?? -1;
    const begun = ballots.filter((one) => getStart(one) >= since && getStart(one) < before);
    const latest = greatest(begun.toReversed(), getStart);
    if (latest) return getPhase(source, slot, latest, kind) ?? undefined;
  }
  return undefined;
}

/**
 * Returns the response whose vote completed a majority, or undefined if no majority has accepted.
 */
export const findDecidingVote = ({
  responses,
  majority,
}: BallotPhase): AcceptorResponse | undefined => responses.filter(isVote)[majority - 1];

export const isVote = ({ result, keptValue }: AcceptorResponse): boolean =>
  result === 'accepted' && keptValue === undefined;

export const isCountedPromise = ({ result, replyFate }: AcceptorResponse): boolean =>
  result === 'promised' && replyFate === 'counted';

function getPhase(
  source: RunSource,
  slot: number,
  ballot: ContestBallot,
  kind: BallotPhase['kind'],
): BallotPhase | null {
  const requests = ballot.messages.filter(({ message }) => getMessageCategory(message) === kind);
  const [first] = requests;
  if (!first) return null;
  const members = getAcceptorsAt(source.snapshot.world, slot);
  const receivers = [...new Set(requests.map(({ to }) => to))];
  // With a bug, a leader may ask the acceptors of another configuration.
  const asksOthers = kind === 'accept' && receivers.some((one) => !members.includes(one));
  const acceptors = asksOthers ? receivers : members;
  const majority = majoritySize(acceptors.length);
  // A leader goes on resending its prepare, which seldom matters once it has proposed.
  const endedAt = kind === 'prepare' ? (ballot.proposal?.eventIndex ?? Infinity) : Infinity;
  const relevant = requests.filter(
    (one) => one.sentEventIndex <= endedAt || makesUpForLoss(source, slot, one, requests),
  );
  const sent = groups(relevant, ({ to }) => to).filter(([to]) => acceptors.includes(to));
  const responses = sent
    .map(([, copies]) => getResponse(source, slot, copies))
    .map((one) => ((one.request?.sentEventIndex ?? 0) > endedAt ? omitReply(one) : one));
  const asksItselfDirectly =
    acceptors.includes(first.from) && !sent.some(([to]) => to === first.from);
  if (asksItselfDirectly) responses.unshift(getOwnResponse(source, slot, ballot.ballot, first));
  responses.sort((a, b) => a.eventIndex - b.eventIndex);
  return {
    kind,
    ballot,
    startedAt: first.sentEventIndex,
    responses:
      kind === 'prepare'
        ? markLatePromises(responses, ballot, majority)
        : responses.map((one) => checkAgainstVotes(source, slot, ballot, one)),
    acceptors: acceptors.toSorted((a, b) => a - b),
    majority,
  };
}

/**
 * Whether a resent prepare reached an acceptor that missed the original prepare and had not yet
 * learned the slot's value. In the protocols with a leader, our acceptors vote only in a ballot
 * that they have promised, so such a resend explains the acceptor's later votes.
 */
function makesUpForLoss(
  source: RunSource,
  slot: number,
  resent: TracedMessage,
  prepares: readonly TracedMessage[],
): boolean {
  if (getMessageFateAt(resent, source.eventIndex) !== 'received') return false;
  const original = prepares.find(({ to }) => to === resent.to) as TracedMessage;
  const decision = listDecisions(source, slot).find(({ server }) => server === resent.to);
  const precedesDecision = (resent.endEventIndex as number) < (decision?.eventIndex ?? Infinity);
  return isLost(source, original) && precedesDecision;
}

/**
 * Returns a copy of an acceptor's response without the reply. A leader ignores replies to its
 * prepares once it has proposed.
 */
const omitReply = (response: AcceptorResponse): AcceptorResponse => ({
  ...response,
  reply: undefined,
  replyFate: undefined,
  vote: undefined,
});

/**
 * Whether the network has lost a message. A message that reached a crashed server does not count as
 * lost.
 */
const isLost = ({ eventIndex }: RunSource, message: TracedMessage): boolean =>
  !['received', 'underWay', 'crashed'].includes(getMessageFateAt(message, eventIndex) ?? '');

/**
 * Returns one acceptor's response to a prepare or accept, given all resends and duplicates of it.
 * It uses the first copy that the acceptor agreed to, or else the first that arrived, or else the
 * original.
 */
function getResponse(
  source: RunSource,
  slot: number,
  copies: readonly TracedMessage[],
): AcceptorResponse {
  const getFate = (one: TracedMessage): TracedMessage['fate'] | null =>
    getMessageFateAt(one, source.eventIndex);
  const original = copies[0] as TracedMessage;
  const acceptor = original.to;
  const arrivals = copies
    .filter((one) => getFate(one) === 'received')
    .sort((a, b) => (a.endEventIndex ?? 0) - (b.endEventIndex ?? 0));
  const answers = arrivals.map((request) => ({ request, reply: findReply(source, request) }));
  const agreed = answers.find(
    ({ reply }) => reply && getMessageCategory(reply.message) !== 'reject',
  );
  const answer = agreed ?? answers[0];
  if (!answer) {
    const isDown = source.snapshot.world.nodes[acceptor - 1]?.status === 'crashed';
    const fate = getFate(original);
    const about = { acceptor, eventIndex: original.sentEventIndex, request: original };
    if (fate === 'crashed' || (fate === 'underWay' && isDown))
      return { ...about, result: 'unreachable' };
    return { ...about, result: fate === 'underWay' ? 'inFlight' : 'lost' };
  }

  const { request, reply } = answer;
  const wasLost = isLost(source, original);
  const about = {
    acceptor,
    eventIndex: request.endEventIndex as number,
    request,
    lostRequest: wasLost && request.sentEventIndex > original.sentEventIndex ? original : undefined,
  };
  if (!reply) return { ...about, result: 'ignored' };
  const { category, reports, higherBallot } = describeMessage(reply.message);
  if (category === 'reject')
    return {
      ...about,
      result: 'rejected',
      reply,
      replyFate: getReplyFate(source, reply),
      higherBallot,
    };
  // A lost reply is made up for if the request is answered again, or if a copy of the reply arrives.
  const replies = answers.flatMap((one) => one.reply ?? []);
  const isHeard = (one: TracedMessage): boolean =>
    getFate(one) === 'received' && getMessageCategory(one.message) === category;
  const heard = replies.find(isHeard) ?? listCopies(source, reply).find(isHeard);
  const report = reports.find((one) => one.slot === slot);
  return {
    ...about,
    result: category === 'promise' ? 'promised' : 'accepted',
    reply: heard ?? reply,
    replyFate: getReplyFate(source, heard ?? reply),
    vote: report ? { ballot: report.ballot, value: report.value } : null,
  };
}

/** Returns the duplicates that the network or the user has made of a message. */
const listCopies = (
  { trace, eventIndex }: RunSource,
  { id, from, to, message }: TracedMessage,
): readonly TracedMessage[] =>
  trace.messages
    .slice(id, countSent(trace.messages, eventIndex))
    .filter((one) => one.uncounted && one.from === from && one.to === to)
    .filter((one) => JSON.stringify(one.message) === JSON.stringify(message));

function getReplyFate(
  { eventIndex }: RunSource,
  reply: TracedMessage,
): AcceptorResponse['replyFate'] {
  const fate = getMessageFateAt(reply, eventIndex);
  if (fate === 'underWay') return 'inFlight';
  return fate === 'received' ? 'counted' : 'lost';
}

/**
 * The state of a proposer's own acceptor around a prepare broadcast: the ballot that it had
 * promised after the broadcast, and the server's data before it.
 */
interface OwnAcceptor {
  readonly promised: Ballot | null;
  readonly before: ReturnType<typeof getServerDataAt>;
}

/**
 * Caches the state of the proposer's own acceptor for each prepare broadcast. Reading an old
 * snapshot may replay events, and a leader's prepare is looked up again for every slot.
 */
const OWN_ACCEPTORS = new WeakMap<TracedMessage, OwnAcceptor>();
const OWN_VOTES = new WeakMap<TracedMessage, AcceptorResponse>();

function getOwnResponse(
  { records, snapshot }: RunSource,
  slot: number,
  ballot: Ballot,
  broadcast: TracedMessage,
): AcceptorResponse {
  const { from: acceptor, sentEventIndex: eventIndex, message } = broadcast;
  const about = { acceptor, eventIndex, request: null, replyFate: 'counted' } as const;
  const getAfter = (): Snapshot => records.snapshotAt(eventIndex) ?? snapshot;
  const reject = (higherBallot: Ballot | null): AcceptorResponse => ({
    ...about,
    result: 'rejected',
    higherBallot,
  });
  if (getMessageCategory(message) === 'prepare') {
    const own = OWN_ACCEPTORS.get(broadcast) ?? {
      promised: getPromisedBallot(getAfter(), acceptor, slot),
      before: getServerDataAt((records.snapshotAt(eventIndex - 1) ?? getAfter()).world, acceptor),
    };
    OWN_ACCEPTORS.set(broadcast, own);
    if (own.promised && compareBallots(own.promised, ballot) > 0) return reject(own.promised);
    return { ...about, result: 'promised', vote: getSlotState(own.before, slot)?.vote ?? null };
  }
  const known = OWN_VOTES.get(broadcast);
  if (known) return known;
  const after = getAfter();
  const hasVoted = getSlotFacts(after.facts, slot).ballots.some(
    (vote) => isSameBallot(vote.ballot, ballot) && vote.acceptors.includes(acceptor),
  );
  const response: AcceptorResponse = hasVoted
    ? { ...about, result: 'accepted' }
    : reject(getPromisedBallot(after, acceptor, slot));
  OWN_VOTES.set(broadcast, response);
  return response;
}

/** The ballot that an acceptor has promised for a slot. A promise to a leader covers every slot. */
export function getPromisedBallot(
  { world, protocol }: Snapshot,
  acceptor: Address,
  slot: number,
): Ballot | null {
  const data = getServerDataAt(world, acceptor);
  if (!data) return null;
  if (getProtocol(protocol).hasLeader) return getProtocolOf(data).getPromises(data)[0]?.[1] ?? null;
  return getSlotState(data, slot)?.promised ?? null;
}

/**
 * Corrects an acceptor's response to an accept so that it matches the votes that were really cast.
 * With a bug, an acceptor's reply may differ from what it has stored.
 */
function checkAgainstVotes(
  { snapshot, records }: RunSource,
  slot: number,
  { ballot, proposal }: ContestBallot,
  response: AcceptorResponse,
): AcceptorResponse {
  const { acceptor, result, eventIndex } = response;
  const listValues = ({ facts }: Snapshot = snapshot): readonly Value[] =>
    getBallotFacts(getSlotFacts(facts, slot), ballot)
      .ballots.filter((one) => one.acceptors.includes(acceptor))
      .map(({ value }) => value);
  const hasVoted = (at?: Snapshot): boolean =>
    listValues(at).some((value) => value === proposal?.value);
  if (result === 'accepted' && !hasVoted()) return { ...response, keptValue: listValues()[0] };
  const votesAnyway =
    result === 'rejected' &&
    hasVoted() &&
    hasVoted(records.snapshotAt(eventIndex)) &&
    !hasVoted(records.snapshotAt(eventIndex - 1));
  return votesAnyway ? { ...response, result: 'accepted', higherBallot: null } : response;
}

function markLatePromises(
  responses: readonly AcceptorResponse[],
  { proposal, abandonedAt, supersededAt }: ContestBallot,
  majority: number,
): readonly AcceptorResponse[] {
  const end = { proposedAt: proposal?.eventIndex ?? null, abandonedAt, supersededAt };
  const getArrival = ({ reply, eventIndex }: AcceptorResponse): number =>
    reply?.endEventIndex ?? eventIndex;
  const received = responses.filter(isCountedPromise);
  const counted = selectCountedPromises(received, getArrival, end, majority);
  return responses.map((one) =>
    isCountedPromise(one) && !counted.includes(one) ? { ...one, replyFate: 'late' } : one,
  );
}
