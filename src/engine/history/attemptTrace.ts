/*
 * Records the progress and result of each round and election while a run is simulated. The timeline
 * can then draw them without replaying the run or searching its messages.
 */

import { isClerk } from '#protocols/api/clerkCalls';
import { getSlotFacts } from '#protocols/api/historyVariables';
import type { ClusterMessage } from '#protocols/api/world';
import { getMessageBallot, getMessageCategory } from '#protocols/registry/messages';
import { describeMessage } from '#protocols/registry/presenters';
import { type Ballot, compareBallots, formatBallot } from '#protocols/shared/ballot';
import { NO_OP, type Value } from '#protocols/shared/value';
import type { Address } from '#simulator/address';
import { getMessageSlot } from '../snapshot/messageTitles.ts';
import type { RunTrace, TracedMessage } from './runTrace.ts';
import type { MarkedStep, SlotEvent } from './slotTrace.ts';

/**
 * The record of one server's try to get a value chosen in one slot with one ballot, or to be
 * elected leader with one ballot. The fields that end in `At` are event indexes, and are `Infinity`
 * if the event has not happened.
 */
export interface Attempt {
  readonly server: Address;
  /**
   * The slot in which the server tries to get a value chosen, or null if the attempt is a leader
   * election.
   */
  readonly slot: number | null;
  readonly ballot: Ballot;
  /** The index of the event in which the server sent the attempt's first prepare or accept. */
  readonly startedAt: number;
  /**
   * The ids of the messages that led to this attempt, if any: the client's request, and then the
   * replica's proposal.
   */
  readonly triggerIds: readonly number[];
  readonly followsTimeout: boolean;
  /** Whether some server had already decided the slot when this attempt began. */
  readonly isRedundant: boolean;
  /**
   * The value that the server wanted to get chosen. It can differ from `value`, which the server
   * sent in its accepts at the event `proposedAt` and may have adopted from another ballot.
   */
  readonly ownValue: Value | null;
  readonly value: Value | null;
  readonly proposedAt: number;
  /**
   * The indexes of the events at which this attempt's prepares and accepts arrived or were lost.
   * Resent and delayed messages are left out.
   */
  readonly landings: readonly number[];
  /**
   * The index of the event at which an acceptor first rejected this attempt because of a higher
   * ballot.
   */
  readonly rejectedAt: number;
  /**
   * The index of the event at which the server had collected the votes of a majority, or became
   * leader.
   */
  readonly succeededAt: number;
}

/**
 * The record that a value was chosen: at the event `eventIndex`, a majority had accepted it in one
 * ballot.
 */
export interface TracedChoice {
  readonly slot: number;
  readonly ballot: Ballot;
  readonly value: Value;
  readonly eventIndex: number;
}

type Recorded = Pick<RunTrace, 'attempts' | 'choices'>;

interface AttemptTracer extends Recorded {
  /**
   * Updates the attempts and the chosen values with the next step of the run.
   * @param events the slot events (such as proposals and decisions) that this step produced
   * @param messages all messages of the run so far
   */
  append(step: MarkedStep, events: readonly SlotEvent[], messages: readonly TracedMessage[]): void;
}

/**
 * How many earlier messages are searched for the client request that led to a replica's proposal.
 */
const MAX_MESSAGES_SINCE_REQUEST = 100;

const UNFINISHED = {
  triggerIds: [],
  followsTimeout: false,
  isRedundant: false,
  ownValue: null,
  value: null,
  proposedAt: Infinity,
  landings: [],
  rejectedAt: Infinity,
  succeededAt: Infinity,
} as const;

const getKey = (slot: number | null, ballot: Ballot | null): string =>
  `${slot} ${formatBallot(ballot)}`;

const getMessageKey = (message: ClusterMessage): string =>
  getKey(getMessageSlot(message), getMessageBallot(message));

/**
 * Returns the attempt as it was just after the event `eventIndex`, without anything that happened
 * to it later.
 */
export function getAttemptAt(attempt: Attempt, eventIndex: number): Attempt {
  const keepIfPast = (at: number): number => (at <= eventIndex ? at : Infinity);
  return {
    ...attempt,
    value: attempt.proposedAt <= eventIndex ? attempt.value : null,
    proposedAt: keepIfPast(attempt.proposedAt),
    landings: attempt.landings.filter((at) => at <= eventIndex),
    rejectedAt: keepIfPast(attempt.rejectedAt),
    succeededAt: keepIfPast(attempt.succeededAt),
  };
}

/** Returns the leader elections that servers started at startup, before the run's first event. */
export const listInitialAttempts = (notables: RunTrace['notables']): readonly Attempt[] =>
  notables.flatMap(({ kind, server, ballot }) => {
    if (kind !== 'elect' || !ballot) return [];
    const leads = notables.some((one) => one.kind === 'lead' && one.server === server);
    const succeededAt = leads ? 0 : Infinity;
    return { ...UNFINISHED, server, slot: null, ballot, startedAt: 0, succeededAt };
  });

/**
 * Creates the recorder that tracks what becomes of each ballot as a run advances. It starts with
 * the records in `earlier`, cut back to the event `lastEvent`.
 */
export function createAttemptTracer(earlier: Recorded, lastEvent: number): AttemptTracer {
  const attempts = earlier.attempts
    .filter(({ startedAt }) => startedAt <= lastEvent)
    .map((attempt) => getAttemptAt(attempt, lastEvent));
  const choices = earlier.choices.filter(({ eventIndex }) => eventIndex <= lastEvent);
  const indexes = new Map(attempts.map(({ slot, ballot }, index) => [getKey(slot, ballot), index]));

  const find = (key: string): Attempt | undefined => attempts[indexes.get(key) ?? -1];

  function update(attempt: Attempt, change: Partial<Attempt>): void {
    const index = indexes.get(getKey(attempt.slot, attempt.ballot)) as number;
    attempts[index] = { ...(attempts[index] as Attempt), ...change };
  }

  function append(
    step: MarkedStep,
    events: readonly SlotEvent[],
    messages: readonly TracedMessage[],
  ): void {
    const { eventIndex, event, outcome, before, after } = step;
    const server = outcome.node ?? 0;
    /** The slots in which this step may have completed a majority of votes. */
    const votedSlots = new Set(events.flatMap((one) => (one.kind === 'decision' ? one.slot : [])));

    function begin(slot: number | null, ballot: Ballot, value: Value | null): Attempt {
      const proposed = findProposedValue(events, slot) ?? value;
      const isRetry = slot !== null && proposed === null;
      const previous = isRetry
        ? attempts.findLast((one) => one.server === server && one.slot === slot)
        : undefined;
      // A replica also polls by a timer, and then moves on to the next slot without having timed out.
      const needsTimeout = slot === null || isRetry || proposed === NO_OP;
      const attempt: Attempt = {
        ...UNFINISHED,
        server,
        slot,
        ballot,
        startedAt: eventIndex,
        triggerIds: findTriggers(messages, outcome.ended?.wire.id),
        followsTimeout: event.type === 'fire' && needsTimeout,
        isRedundant: slot !== null && getSlotFacts(before.facts, slot).learned.length > 0,
        ownValue: proposed ?? previous?.ownValue ?? null,
      };
      indexes.set(getKey(slot, ballot), attempts.length);
      attempts.push(attempt);
      return attempt;
    }

    function noteSent(message: ClusterMessage): void {
      const category = getMessageCategory(message);
      if (category !== 'prepare' && category !== 'accept') return;
      const { ballot, values, routine } = describeMessage(message);
      if (!ballot || routine) return;
      const slot = getMessageSlot(message);
      const value = values[0]?.value ?? null;
      const known = find(getKey(slot, ballot));
      // A server that has lost its disk uses a ballot again.
      const isReused =
        known && known.startedAt < eventIndex && findProposedValue(events, slot) !== null;
      const attempt = known && !isReused ? known : begin(slot, ballot, value);
      if (slot === null || value === null || attempt.value !== null) return;
      update(attempt, { value, proposedAt: eventIndex });
      votedSlots.add(slot);
    }

    function noteArrival({ message, dueAt }: TracedMessage): void {
      const category = getMessageCategory(message);
      if (category !== 'prepare' && category !== 'accept' && category !== 'accepted') return;
      const attempt = find(getMessageKey(message));
      if (!attempt) return;
      if (category === 'accept' && attempt.slot !== null) votedSlots.add(attempt.slot);
      if (attempt.succeededAt < eventIndex) return;
      if (category === 'accepted') {
        if (concludes(step, events, attempt)) update(attempt, { succeededAt: eventIndex });
        return;
      }
      if (event.at <= dueAt && !describeMessage(message).routine)
        update(attempt, { landings: [...attempt.landings, eventIndex] });
      if (attempt.rejectedAt > eventIndex && rejects(step, attempt))
        update(attempt, { rejectedAt: eventIndex });
    }

    function noteChoices(slot: number): void {
      const known = getSlotFacts(before.facts, slot).chosen.length;
      for (const { ballot, value } of getSlotFacts(after.facts, slot).chosen.slice(known)) {
        choices.push({ slot, ballot, value, eventIndex });
        // A server that is a majority by itself needs no messages.
        const attempt = find(getKey(slot, ballot)) ?? begin(slot, ballot, value);
        if (attempt.value === null) update(attempt, { value, proposedAt: eventIndex });
        if (concludes(step, events, attempt)) update(attempt, { succeededAt: eventIndex });
      }
    }

    const ended = messages[(outcome.ended?.wire.id ?? 0) - 1];
    if (ended) noteArrival(ended);
    for (const { wire } of outcome.posted) noteSent(wire.message);
    for (const slot of votedSlots) noteChoices(slot);
    if (events.some(({ kind }) => kind === 'lead')) {
      const election = find(getKey(null, after.facts.campaigns[server - 1]?.ballot ?? null));
      if (election?.succeededAt === Infinity) update(election, { succeededAt: eventIndex });
    }
  }

  return { attempts, choices, append };
}

const findProposedValue = (events: readonly SlotEvent[], slot: number | null): Value | null =>
  events.filter((one) => one.kind === 'proposal').find((one) => one.slot === slot)?.value ?? null;

/**
 * Whether the attempt's own server finds out in this step that its slot is decided. Sending a
 * decision message also counts, because a PMMC leader need not be a replica and may announce a
 * decision without recording it.
 */
function concludes(
  { outcome }: MarkedStep,
  events: readonly SlotEvent[],
  attempt: Attempt,
): boolean {
  const decides = events.some((one) => one.kind === 'decision' && one.slot === attempt.slot);
  const announces = outcome.posted.some(
    ({ wire: { message } }) =>
      getMessageCategory(message) === 'decided' && getMessageSlot(message) === attempt.slot,
  );
  return outcome.node === attempt.server && (decides || announces);
}

const rejects = ({ outcome }: MarkedStep, { ballot }: Attempt): boolean =>
  outcome.posted.some(
    ({ wire: { message } }) =>
      getMessageCategory(message) === 'reject' &&
      compareBallots(describeMessage(message).higherBallot, ballot) > 0,
  );

function findTriggers(messages: readonly TracedMessage[], causeId = 0): readonly number[] {
  const cause = messages[causeId - 1];
  if (!cause || getMessageCategory(cause.message) !== 'request') return [];
  if (isClerk(cause.from)) return [cause.id];
  const request = messages
    .slice(Math.max(0, causeId - MAX_MESSAGES_SINCE_REQUEST), causeId)
    .findLast(({ from, endEventIndex }) => isClerk(from) && endEventIndex === cause.sentEventIndex);
  return request ? [request.id, cause.id] : [cause.id];
}
