/*
 * Finds the activities in a run, and when each starts and ends. An activity is something that a
 * band can show: a round or an election, a server catching up, a pending request, or a lost
 * proposal.
 */

import { groups, max, min, sort } from 'd3-array';
import type { ClusterMessage } from '#protocols/api/world';
import { getAcceptorsAt } from '#protocols/registry/members';
import { getMessageBallot, getMessageCategory } from '#protocols/registry/messages';
import { isRoutineMessage } from '#protocols/registry/presenters';
import { type Ballot, formatBallot, isSameBallot } from '#protocols/shared/ballot';
import { hasCategoryTrait } from '#protocols/shared/categoryTraits';
import { majoritySize } from '#protocols/shared/quorum';
import { type Attempt, getAttemptAt } from '../../../history/attemptTrace.ts';
import { type Lag, type LearnedSlot, listLagsBetween } from '../../../history/lagTrace.ts';
import type { RunTrace, TracedRequest } from '../../../history/runTrace.ts';
import { isPresent } from '../../../history/slotTrace.ts';
import {
  countRequests,
  getStanding,
  listActionsBetween,
  listBetween,
  listFaultsBetween,
  listSentBetween,
  type Position,
  sliceBetween,
} from '../../../history/traceQueries.ts';
import { getCurrentAcceptors } from '../../../snapshot/cutOff.ts';
import { getMessageSlot } from '../../../snapshot/messageTitles.ts';
import { isLongCatchUp } from '../slots/catchUps.ts';
import { type LostProposal, listLostProposals } from './lostProposals.ts';

interface Period {
  readonly start: number;
  readonly end: number;
  /**
   * Whether the round or election still has messages in flight, and so continues beyond the current
   * event.
   */
  readonly isRunning?: boolean;
}

export interface AttemptActivity extends Period {
  readonly kind: 'attempt';
  readonly attempt: Attempt;
  /**
   * The later retries that also lacked a majority. The timeline shows how many there were, but does
   * not draw them.
   */
  readonly repeats: readonly Attempt[];
  /**
   * Whether this round retries a slot after an earlier round there could not reach a majority. It
   * is set only if this round has succeeded or still can.
   */
  readonly isAfterRepair?: boolean;
  /** Whether this round is part of a duel between proposers. Each such round gets its own band. */
  readonly isInDuel?: boolean;
}

export interface CatchUpActivity extends Period {
  readonly kind: 'catchUp';
  readonly lag: Lag;
  /**
   * The missed slots that the server has learned. It is empty if the server has recovered from the
   * fault, but has learned none of them yet.
   */
  readonly learned: readonly LearnedSlot[];
  /** The rounds that the server itself runs in the slots that it missed. */
  readonly rounds: readonly Attempt[];
}

/** A client request that has not led to a round or an election yet. */
interface RequestActivity extends Period {
  readonly kind: 'request';
  readonly request: TracedRequest;
}

interface LostProposalActivity extends Period {
  readonly kind: 'lostProposal';
  readonly proposal: LostProposal;
}

export type Activity = AttemptActivity | CatchUpActivity | RequestActivity | LostProposalActivity;

/**
 * The maximum number of rounds and elections that the timeline lays out. This bounds the work in a
 * long run.
 */
const MAX_ATTEMPTS = 300;
/**
 * When at least this many rounds in already decided slots overlap, the timeline stops giving each
 * of them its own section.
 */
const MIN_REPEATING_ROUNDS = 3;
/**
 * How many events after a fault is repaired are searched for the message with which a stalled round
 * or election resumes.
 */
const MAX_EVENTS_TO_RESEND = 400;

/**
 * Whether period `a` begins during period `b`. Beginning at the very event that ends `b` does not
 * count.
 */
const beginsDuring = (a: Period, b: Period): boolean =>
  a.start >= b.start && (a.start < b.end || b.isRunning === true);

export const overlap = (a: Period, b: Period): boolean =>
  a.start === b.start || beginsDuring(a, b) || beginsDuring(b, a);

export const hasSucceeded = ({ succeededAt }: Attempt): boolean => Number.isFinite(succeededAt);

/**
 * Whether the message is a prepare or an accept of this round or election, or a reply to such a
 * message.
 */
export const isMessageOf = ({ slot, ballot }: Attempt, message: ClusterMessage): boolean =>
  isSameBallot(getMessageBallot(message), ballot) &&
  getMessageSlot(message) === slot &&
  hasCategoryTrait(getMessageCategory(message), 'phase');

/**
 * Returns the event at which the oldest of the latest `MAX_ATTEMPTS` rounds and elections began, or
 * 0 if the run has fewer. The timeline lays out nothing before that event.
 */
export function findOldestFollowedEvent({ trace, eventIndex }: Position): number {
  const latest = sliceBetween(
    trace.attempts,
    ({ startedAt }) => startedAt,
    0,
    eventIndex,
    MAX_ATTEMPTS,
  );
  return latest.length < MAX_ATTEMPTS ? 0 : (latest[0] as Attempt).startedAt;
}

/**
 * Returns the rounds, elections, catch-ups and lost proposals since the event `since`, in the order
 * in which they began. The timeline's bands are built from them.
 */
export function listActivities(position: Position, since: number): readonly Activity[] {
  const { trace, eventIndex } = position;
  const faults = listFaultsBetween(trace, since, eventIndex).map((one) => one.eventIndex);
  const all = sliceBetween(trace.attempts, ({ startedAt }) => startedAt, since, eventIndex)
    .flatMap((attempt) => splitAtRepair(position, getAttemptAt(attempt, eventIndex), faults))
    .sort((a, b) => a.start - b.start);
  const redundant = all.filter(({ attempt }) => attempt.isRedundant && !isFutile(trace, attempt));
  const repeating = new Set(
    redundant.filter((one) => {
      let count = 0;
      return redundant.some((other) => overlap(one, other) && ++count >= MIN_REPEATING_ROUNDS);
    }),
  );
  const lags = listLagsBetween(trace, since, eventIndex);
  const catchUps = lags.flatMap((lag) =>
    listCatchUpActivities(position, since, lag, redundant, repeating),
  );
  const inCatchUps = new Set(catchUps.flatMap(({ rounds }) => rounds));
  const attempts = all.filter(
    (one) =>
      !repeating.has(one) &&
      !inCatchUps.has(one.attempt) &&
      !isFurtherTry(trace, one, all) &&
      !isNeedless(one.attempt, lags),
  );
  return sort(
    [
      ...markDuels(countRepeats(position, attempts)).map((one) =>
        markIfAfterRepair(position, one, all),
      ),
      ...catchUps.flatMap((one) => splitAtElection(one, attempts)),
      ...listLostProposals(position, since).map(
        (proposal): Activity => ({
          kind: 'lostProposal',
          proposal,
          start: proposal.request.eventIndex,
          end: proposal.endedAt,
        }),
      ),
    ],
    ({ start }) => start,
  );
}

/**
 * Whether a round or election cannot reach a majority at the event `at`, because its server is
 * partitioned from the majority or too few acceptors are up.
 */
export function lacksMajority(position: Position, { server, slot }: Attempt, at: number): boolean {
  const { snapshot } = position;
  const { servers } = getStanding(position, at);
  if (servers.every(isPresent)) return false;
  const acceptors =
    slot === null ? getCurrentAcceptors(snapshot).acceptors : getAcceptorsAt(snapshot.world, slot);
  const present = servers.filter((one, index) => acceptors.includes(index + 1) && isPresent(one));
  return servers[server - 1]?.isCutOff === true || present.length < majoritySize(acceptors.length);
}

const isInVain = (position: Position, { attempt, end }: AttemptActivity): boolean =>
  !hasSucceeded(attempt) && lacksMajority(position, attempt, end);

/**
 * Sets `isInDuel` on the rounds of every slot that has dueling proposers. A slot has a duel if a
 * preempted server retries while its rival's round is still running, or after the rival was
 * preempted too.
 */
function markDuels(activities: readonly AttemptActivity[]): readonly AttemptActivity[] {
  const wasRejected = ({ attempt }: AttemptActivity): boolean =>
    Number.isFinite(attempt.rejectedAt);
  const isDuel = (all: readonly AttemptActivity[]): boolean =>
    all.some((retry, index) => {
      const isOwn = ({ attempt }: AttemptActivity): boolean =>
        attempt.server === retry.attempt.server;
      const earlier = all.slice(0, index);
      return (
        earlier.some((one) => isOwn(one) && wasRejected(one)) &&
        earlier.some((one) => !isOwn(one) && (wasRejected(one) || overlap(one, retry)))
      );
    });
  const slots = groups(activities, ({ attempt }) => attempt.slot).flatMap(([slot, all]) =>
    slot !== null && isDuel(all) ? slot : [],
  );
  return activities.map((one) =>
    slots.includes(one.attempt.slot ?? -1) ? { ...one, isInDuel: true } : one,
  );
}

function markIfAfterRepair(
  position: Position,
  activity: AttemptActivity,
  all: readonly AttemptActivity[],
): AttemptActivity {
  const { attempt, start } = activity;
  const mayFinish =
    hasSucceeded(attempt) || (attempt.rejectedAt === Infinity && !isInVain(position, activity));
  if (attempt.slot === null || attempt.isRedundant || !mayFinish) return activity;
  const isAfterRepair = all.some(
    (one) => one.attempt.slot === attempt.slot && one.start < start && isInVain(position, one),
  );
  return isAfterRepair ? { ...activity, isAfterRepair } : activity;
}

/**
 * Merges consecutive rounds or elections that lack a majority into the first of them, as its
 * `repeats`. Without a majority, servers retry forever, and drawing each retry would keep the
 * timeline scrolling.
 */
function countRepeats(
  position: Position,
  activities: readonly AttemptActivity[],
): readonly AttemptActivity[] {
  const kept: AttemptActivity[] = [];
  for (const one of activities) {
    const first = kept.at(-1);
    const isSameGoal =
      first?.attempt.slot === one.attempt.slot && first.attempt.ownValue === one.attempt.ownValue;
    const isRepeat =
      isSameGoal &&
      isInVain(position, first) &&
      isInVain(position, one) &&
      listActionsBetween(position.trace, first.end + 1, one.start).length === 0;
    if (isRepeat) kept[kept.length - 1] = { ...first, repeats: [...first.repeats, one.attempt] };
    else kept.push(one);
  }
  return kept;
}

/**
 * Splits a catch-up in two at the end of a successful election that it overlaps. The timeline then
 * draws the first part together with the election, and the rest in a section of its own.
 */
function splitAtElection(
  catchUp: CatchUpActivity,
  attempts: readonly AttemptActivity[],
): readonly CatchUpActivity[] {
  const election = attempts.findLast(
    (one) => one.attempt.slot === null && hasSucceeded(one.attempt) && overlap(one, catchUp),
  );
  if (!election || election.end >= catchUp.end) return [catchUp];
  const early = catchUp.learned.filter(({ eventIndex }) => eventIndex < election.end);
  const rest = { ...catchUp, start: election.end, learned: catchUp.learned.slice(early.length) };
  return early.length > 0
    ? [{ ...catchUp, end: election.end, learned: early, rounds: [] }, rest]
    : [rest];
}

/**
 * Converts a round or election into the activities that the timeline draws. Normally there is one.
 * If it lacked a majority until a fault was repaired, there are two, and the second begins at the
 * first resend after the repair. A single activity would overlap everything that happened in
 * between, and the timeline would draw it all as one section.
 */
function splitAtRepair(
  position: Position,
  attempt: Attempt,
  faults: readonly number[],
): readonly AttemptActivity[] {
  const { server, startedAt, succeededAt, landings } = attempt;
  const repairedAt = faults.findLast(
    (at) =>
      startedAt < at &&
      at < succeededAt &&
      lacksMajority(position, attempt, at - 1) &&
      !lacksMajority(position, attempt, at),
  );
  if (repairedAt === undefined) return [toActivity(position, attempt)];
  const last = Math.min(position.eventIndex, succeededAt, repairedAt + MAX_EVENTS_TO_RESEND);
  const sent = listSentBetween(position.trace, repairedAt, last, Infinity).filter(
    ({ from, message }) => from === server && isMessageOf(attempt, message),
  );
  const [resend] = sent;
  if (!resend || !isRoutineMessage(resend.message)) return [toActivity(position, attempt)];

  const resentAt = resend.sentEventIndex;
  const ended = getAttemptAt(attempt, resentAt - 1);
  const arrivals = sent
    .filter(({ sentEventIndex }) => sentEventIndex === resentAt)
    .map(({ endEventIndex }) => Math.min(position.eventIndex, endEventIndex ?? Infinity));
  const resumed = {
    ...attempt,
    startedAt: resentAt,
    triggerIds: [],
    followsTimeout: false,
    landings: [...landings, ...arrivals],
  };
  return [
    { kind: 'attempt', attempt: ended, repeats: [], start: startedAt, end: getLastLanding(ended) },
    toActivity(position, resumed),
  ];
}

const getLastLanding = ({ startedAt, proposedAt, landings }: Attempt): number =>
  Math.max(Number.isFinite(proposedAt) ? proposedAt : startedAt, ...landings);

/**
 * Converts a round or election into an activity, which adds a start and an end event. It ends when
 * the proposer has a majority. If it has not succeeded, it ends when its first messages have
 * arrived.
 */
function toActivity(position: Position, attempt: Attempt): AttemptActivity {
  const { startedAt: start, succeededAt, slot, ballot } = attempt;
  if (hasSucceeded(attempt))
    return { kind: 'attempt', attempt, repeats: [], start, end: succeededAt };
  const isRunning = getRunningRounds(position).has(getRoundKey(slot, ballot));
  const end = isRunning ? position.eventIndex : getLastLanding(attempt);
  return { kind: 'attempt', attempt, repeats: [], start, end, isRunning };
}

const getRoundKey = (slot: number | null, ballot: Ballot | null): string =>
  `${slot} ${formatBallot(ballot)}`;

/**
 * Caches the result of `getRunningRounds` for each snapshot, because a server that is catching up
 * may have hundreds of rounds and messages in flight.
 */
const RUNNING_ROUNDS = new WeakMap<Position['snapshot'], ReadonlySet<string>>();

/**
 * Returns the keys of the rounds that are still running. A round is running if it has a message in
 * flight that is neither overdue nor a resend.
 */
function getRunningRounds({ trace, snapshot }: Position): ReadonlySet<string> {
  const { wires, now, delivery } = snapshot.world;
  const isRunning = ({ id, message }: (typeof wires)[number]): boolean =>
    delivery !== 'manual' &&
    (trace.messages[id - 1]?.dueAt ?? 0) >= now &&
    hasCategoryTrait(getMessageCategory(message), 'phase') &&
    !isRoutineMessage(message);
  const keys =
    RUNNING_ROUNDS.get(snapshot) ??
    new Set(
      wires
        .filter(isRunning)
        .map(({ message }) => getRoundKey(getMessageSlot(message), getMessageBallot(message))),
    );
  RUNNING_ROUNDS.set(snapshot, keys);
  return keys;
}

/**
 * Whether a round was unnecessary, because its server timed out on a slot just before the decision
 * arrived in the normal way.
 */
function isNeedless(attempt: Attempt, lags: readonly Lag[]): boolean {
  if (!attempt.isRedundant || !attempt.followsTimeout || hasSucceeded(attempt)) return false;
  return !lags.some(
    ({ server, missed }) =>
      server === attempt.server && missed.some(({ slot }) => slot === attempt.slot),
  );
}

/**
 * Whether the round or election began while its server was partitioned from a majority, and has not
 * succeeded.
 */
export const isFutile = (trace: RunTrace, attempt: Attempt): boolean =>
  !hasSucceeded(attempt) &&
  getStanding({ trace }, attempt.startedAt).servers[attempt.server - 1]?.isCutOff === true;

/**
 * Whether this is an election, a retry or a round after a timeout by a server that is partitioned
 * from the majority. The timeline gives these no section of their own. Such a server keeps trying
 * for as long as the partition lasts, and one failed round is enough to show that.
 */
function isFurtherTry(
  trace: RunTrace,
  { attempt }: AttemptActivity,
  all: readonly AttemptActivity[],
): boolean {
  if (!isFutile(trace, attempt)) return false;
  if (attempt.slot === null || attempt.followsTimeout) return true;
  const previous = all.findLast(
    (one) => one.start < attempt.startedAt && one.attempt.server === attempt.server,
  );
  return previous !== undefined && !hasSucceeded(previous.attempt);
}

/**
 * Returns the periods in which a lagging server learns the slots that it missed. A new period
 * starts at each client request and each repair of a fault.
 * If the server missed only a few slots, the rounds that it runs one at a time are left out,
 * because they are drawn as ordinary rounds. So are the decisions that reach it with no repair
 * before them.
 */
function listCatchUpActivities(
  { trace, eventIndex }: Position,
  since: number,
  lag: Lag,
  redundant: readonly AttemptActivity[],
  repeating: ReadonlySet<AttemptActivity>,
): readonly CatchUpActivity[] {
  const isLong = isLongCatchUp(lag.missed.length);
  const missed = new Set<number | null>(lag.missed.map(({ slot }) => slot));
  const own = redundant.filter(
    ({ attempt, start }) =>
      attempt.server === lag.server &&
      start <= (lag.closedAt ?? eventIndex) &&
      missed.has(attempt.slot),
  );
  const isSimultaneous = (one: AttemptActivity): boolean =>
    redundant.some((other) => other.attempt.slot !== one.attempt.slot && overlap(one, other));
  const joining = new Set(own.filter((one) => isLong || repeating.has(one) || isSimultaneous(one)));
  const toldByRounds = own
    .filter((one) => !joining.has(one))
    .map(({ attempt }) => attempt.succeededAt);
  const repairs = listFaultsBetween(trace, lag.openedAt, eventIndex)
    .filter((event) => event.kind === 'network' || event.server === lag.server)
    .map((event) => event.eventIndex);
  const findRepairBefore = (at: number): number | undefined => repairs.findLast((one) => one <= at);
  const arrivals = listBetween(lag.learned, since, eventIndex).flatMap((learned) => {
    const end = learned.eventIndex;
    const repairedAt = findRepairBefore(end);
    if (toldByRounds.includes(end) || (repairedAt === undefined && !isLong)) return [];
    const sentAt = trace.messages[(learned.causeId ?? 0) - 1]?.sentEventIndex ?? end;
    return { learned, start: Math.max(since, sentAt, repairedAt ?? 0), end };
  });
  // A lag may last for many requests, and one band must not swallow them all.
  const pieces = groups(
    [...arrivals, ...joining],
    ({ start }) => `${countRequests(trace, start)} ${findRepairBefore(start)}`,
  );
  return pieces.map(([, parts]) => ({
    kind: 'catchUp',
    lag,
    learned: parts.flatMap((part) => ('learned' in part ? part.learned : [])),
    rounds: parts.flatMap((part) => ('attempt' in part ? part.attempt : [])),
    start: min(parts, ({ start }) => start) as number,
    end: max(parts, ({ end }) => end) as number,
  }));
}
