/*
 * Records the periods in which a server is behind the others, called lags.
 *
 * A running server counts as behind when it lacks a decided slot and both of these conditions hold,
 * whatever kind of fault caused them:
 * - No message in flight is bringing it the decision.
 * - A message to it from the slot's proposer has been lost since the proposal, or the user is
 *   holding back a message to it about the slot. This excludes the followers in a run without
 *   faults, which always learn a decision a little late.
 *
 * A server that is not running, or has just restarted, is behind whenever it lacks a decided slot.
 */

import { bisector, least } from 'd3-array';
import { getSlotFacts } from '#protocols/api/historyVariables';
import type { ClusterMessage } from '#protocols/api/world';
import {
  getMessageBallot,
  getMessageCategory,
  isMessageAboutSlot,
} from '#protocols/registry/messages';
import { describeMessage } from '#protocols/registry/presenters';
import { getTouchedSlots } from '#protocols/registry/serverQueries';
import { isSameBallot } from '#protocols/shared/ballot';
import type { Address } from '#simulator/address';
import type { Envelope } from '#simulator/world';
import type { Snapshot } from '../scenario/run.ts';
import { isMissing, listMissingSlots } from '../snapshot/missingSlots.ts';
import { getServerRoles } from '../snapshot/serverRoles.ts';
import { createAppendOnlyIndex } from './appendOnlyIndex.ts';
import type { RunTrace, TracedMessage } from './runTrace.ts';
import type { Happening, MarkedStep } from './slotTrace.ts';

/**
 * A period in which a replica is behind. It starts when the replica misses the decision of a slot,
 * and ends when it has learned all the decisions that it missed.
 */
export interface Lag {
  readonly server: Address;
  readonly openedAt: number;
  /**
   * The index of the event at which the server caught up, or null while it still lacks any of the
   * missed slots.
   */
  readonly closedAt: number | null;
  /**
   * The slots whose decisions the server missed. This list and `learned` are both in event order.
   */
  readonly missed: readonly MissedSlot[];
  readonly learned: readonly LearnedSlot[];
}

interface MissedSlot {
  readonly slot: number;
  readonly eventIndex: number;
}

export interface LearnedSlot extends MissedSlot {
  /**
   * The id of the message whose arrival made the server decide this slot, or null if no message
   * did.
   */
  readonly causeId: number | null;
  /**
   * The message from which the server learned the value. That is normally the decision message. If
   * the server ran both Paxos phases itself, it is the promise that reported the value before the
   * server sent its accepts.
   */
  readonly report: Pick<TracedMessage, 'id' | 'from'> | undefined;
}

interface GrowingLag extends Lag {
  closedAt: number | null;
  readonly missed: MissedSlot[];
  readonly learned: LearnedSlot[];
}

/** The state that is kept for each replica in order to detect when it falls behind. */
interface Replica {
  readonly server: Address;
  /**
   * The decided slots that the replica does not know yet, but may still learn in the normal way.
   * They do not count as missed.
   */
  readonly awaited: Set<number>;
  /** The slots that the replica has missed and not yet learned. */
  readonly lacking: Set<number>;
  lag: GrowingLag | undefined;
  /**
   * For each sender, the index of the latest event at which one of its messages to this replica was
   * lost.
   */
  readonly losses: Map<Address, number>;
}

/**
 * A `SlotEvent` (such as a proposal, a decision or a crash) without its summary of the cluster,
 * which is not needed for detecting that a server is behind.
 */
export type TimedHappening = Happening & { readonly eventIndex: number };

interface Past {
  readonly messages: readonly TracedMessage[];
  readonly slotEvents: readonly TimedHappening[];
}

export interface LagTracer {
  /**
   * Updates the records of which servers are behind with the next step of the run.
   * @param events the slot events (such as proposals and decisions) that this step produced
   */
  append(step: MarkedStep, events: readonly Happening[], past: Past): void;
  getLags(): readonly Lag[];
  /** Returns the slots whose decisions a server has missed and not yet learned. */
  getLacking(server: Address): ReadonlySet<number>;
}

/**
 * How many earlier messages are searched for the promise that reported a value to a server that is
 * catching up.
 */
const MAX_ROUND_MESSAGES = 1000;

const BY_EVENT = bisector(({ eventIndex }: MissedSlot) => eventIndex);
const indexBySlot = createAppendOnlyIndex((one: TimedHappening) =>
  'slot' in one ? `${one.server} ${one.slot}` : null,
);
const indexByServer = createAppendOnlyIndex(({ server }: Lag) => server);

const isLoss = (fate: TracedMessage['fate']): boolean => fate !== 'underWay' && fate !== 'received';

function copyUpTo(lag: Lag, eventIndex: number): GrowingLag {
  return {
    ...lag,
    closedAt: lag.closedAt !== null && lag.closedAt <= eventIndex ? lag.closedAt : null,
    missed: lag.missed.slice(0, BY_EVENT.right(lag.missed, eventIndex)),
    learned: lag.learned.slice(0, BY_EVENT.right(lag.learned, eventIndex)),
  };
}

/**
 * Returns the lags (periods in which a server is behind) that overlap the events `first` to `last`,
 * including those that end at one of these events. Each lag is returned as it was just after the
 * event `last`.
 */
export function listLagsBetween({ lags }: RunTrace, first: number, last: number): readonly Lag[] {
  const byOpening = bisector((index: number) => (lags[index] as Lag).openedAt);
  const byClosing = bisector((index: number) => (lags[index] as Lag).closedAt ?? Infinity);
  return [...indexByServer(lags).values()]
    .flatMap((own) => own.slice(byClosing.left(own, first), byOpening.right(own, last)))
    .sort((a, b) => a - b)
    .map((index) => copyUpTo(lags[index] as Lag, last));
}

/**
 * Returns a server's latest lag (a period in which it is behind), as it was just after the event
 * `eventIndex`. Returns null if the server had never been behind by then.
 */
export function findLatestLag({ lags }: RunTrace, server: Address, eventIndex: number): Lag | null {
  const own = indexByServer(lags).get(server) ?? [];
  const byOpening = bisector((index: number) => (lags[index] as Lag).openedAt);
  const lag = lags[own[byOpening.right(own, eventIndex) - 1] ?? -1];
  if (!lag) return null;
  return lag.closedAt !== null && lag.closedAt <= eventIndex ? lag : copyUpTo(lag, eventIndex);
}

/** Returns the slots that a server missed while it was behind and has not learned yet. */
export function listLackingSlots({ missed, learned }: Lag): readonly number[] {
  // After the loss of a disk, a server misses a slot that it has already learned once.
  const learnedAt = new Map(learned.map(({ slot, eventIndex }) => [slot, eventIndex]));
  return missed
    .filter(({ slot, eventIndex }) => (learnedAt.get(slot) ?? -1) < eventIndex)
    .map(({ slot }) => slot);
}

/**
 * Creates the recorder that tracks when servers fall behind and catch up. It continues from the
 * event `eventIndex`.
 * @param snapshot the state after that event
 * @param earlier the lags recorded so far, and the messages sent up to that event
 */
export function createLagTracer(
  snapshot: Snapshot,
  eventIndex: number,
  earlier: Pick<RunTrace, 'lags' | 'messages'>,
): LagTracer {
  const lags = earlier.lags
    .filter(({ openedAt }) => openedAt <= eventIndex)
    .map((lag) => copyUpTo(lag, eventIndex));
  const replicas = new Map<Address, Replica>();
  for (const { address: server } of snapshot.world.nodes) {
    const lag = lags.findLast((one) => one.server === server && one.closedAt === null);
    const lacking = new Set(lag && listLackingSlots(lag));
    const awaited = new Set(listUnlearned(snapshot, server).filter((slot) => !lacking.has(slot)));
    replicas.set(server, { server, awaited, lacking, lag, losses: new Map() });
  }
  for (const one of earlier.messages) if (isLoss(one.fate)) noteLoss(one, one.endEventIndex ?? 0);

  function noteLoss({ from, to }: Pick<TracedMessage, 'from' | 'to'>, at: number): void {
    const losses = replicas.get(to)?.losses;
    losses?.set(from, Math.max(losses.get(from) ?? 0, at));
  }

  function miss(replica: Replica, slot: number, at: number): void {
    const { server, awaited, lacking } = replica;
    if (lacking.has(slot)) return;
    if (!replica.lag) {
      replica.lag = { server, openedAt: at, closedAt: null, missed: [], learned: [] };
      lags.push(replica.lag);
    }
    replica.lag.missed.push({ slot, eventIndex: at });
    lacking.add(slot);
    awaited.delete(slot);
  }

  function append(step: MarkedStep, events: readonly Happening[], past: Past): void {
    const { eventIndex: at, event, outcome, after } = step;
    for (const { wire, fate } of outcome.posted) if (isLoss(fate)) noteLoss(wire, at);
    if (outcome.ended && isLoss(outcome.ended.how)) noteLoss(outcome.ended.wire, at);
    for (const replica of replicas.values()) {
      const { server, awaited } = replica;
      if (server === outcome.node && step.notables.includes('decide')) learn(replica, step, past);
      for (const one of events) {
        const isNews = one.kind === 'decision' && one.isFirst;
        if (isNews && isReplica(after, server) && isMissing(after, server, one.slot))
          awaited.add(one.slot);
      }
      for (const slot of awaited)
        if (hasMissed(replica, slot, after, past)) miss(replica, slot, at);
      // A server may come back without decisions that it once had.
      if (event.type === 'restart' && event.node === server)
        for (const slot of listUnlearned(after, server)) miss(replica, slot, at);
    }
  }

  return {
    append,
    getLags: () => lags,
    getLacking: (server) => replicas.get(server)?.lacking ?? new Set(),
  };
}

const isReplica = (snapshot: Snapshot, server: Address): boolean =>
  getServerRoles(snapshot, server).includes('replica');

const listUnlearned = (snapshot: Snapshot, server: Address): readonly number[] =>
  isReplica(snapshot, server) ? listMissingSlots(snapshot, server) : [];

function hasMissed(
  { server, losses }: Replica,
  slot: number,
  { world, facts }: Snapshot,
  { slotEvents }: Past,
): boolean {
  // A server that is not running cannot receive the decision from any message.
  if (world.nodes[server - 1]?.status !== 'up') return true;
  const isAboutSlot = ({ to, message }: Envelope<ClusterMessage>): boolean =>
    to === server && isMessageAboutSlot(message, slot);
  function hasLostMessageFrom(proposer: Address): boolean {
    const lostAt = losses.get(proposer);
    if (lostAt === undefined) return false;
    const proposal = indexBySlot(slotEvents).get(`${proposer} ${slot}`)?.[0];
    return lostAt >= (slotEvents[proposal ?? 0] as TimedHappening).eventIndex;
  }
  const { chosen, learned } = getSlotFacts(facts, slot);
  // With a bug, a value may be decided without a ballot that tells who proposed it.
  const proposers = [...chosen.map(({ ballot }) => ballot.server), learned[0]?.server ?? 0];
  // A message that the user holds back is lost for the time being.
  if (!proposers.some(hasLostMessageFrom) && !world.held.some(isAboutSlot)) return false;
  return !world.wires.some(
    (one) => isAboutSlot(one) && getMessageCategory(one.message) === 'decided',
  );
}

function learn(replica: Replica, step: MarkedStep, { messages }: Past): void {
  const { server, awaited, lacking, lag } = replica;
  const { eventIndex, event, outcome, before, after } = step;
  for (const slot of awaited) if (!isMissing(after, server, slot)) awaited.delete(slot);
  if (!lag) return;
  const causeId = outcome.ended?.wire.id ?? null;
  const worlds = { event, outcome, before: before.world, after: after.world };
  for (const slot of getTouchedSlots(worlds, server)) {
    if (!lacking.has(slot) || isMissing(after, server, slot)) continue;
    lacking.delete(slot);
    const found = findReport(messages, causeId, slot);
    const report = found && { id: found.id, from: found.from };
    lag.learned.push({ slot, eventIndex, causeId, report });
  }
  if (lacking.size > 0) return;
  lag.closedAt = eventIndex;
  replica.lag = undefined;
}

function findReport(
  messages: readonly TracedMessage[],
  causeId: number | null,
  slot: number,
): TracedMessage | undefined {
  const cause = messages[(causeId ?? 0) - 1];
  if (!cause || getMessageCategory(cause.message) !== 'accepted') return cause;
  // A vote may come from a server that knew nothing of the value before this round.
  const ballot = getMessageBallot(cause.message);
  const round = messages
    .slice(Math.max(0, cause.id - MAX_ROUND_MESSAGES), cause.id)
    .filter(({ message }) => isSameBallot(getMessageBallot(message), ballot));
  const accept = round.find(
    ({ message }) => getMessageCategory(message) === 'accept' && isMessageAboutSlot(message, slot),
  );
  const getArrival = ({ fate, endEventIndex }: TracedMessage): number =>
    fate === 'received' ? (endEventIndex ?? Infinity) : Infinity;
  const reports = round
    .filter((one) => getArrival(one) <= (accept?.sentEventIndex ?? 0))
    .filter(({ message }) => describeMessage(message).reports.some((vote) => vote.slot === slot));
  return least(reports, getArrival);
}
