/*
 * A server is behind when it lacks a decided slot that no message in flight brings, and a message to it
 * has been lost since that slot was proposed. The kind of fault does not matter. The second condition
 * leaves out the followers of a calm run, which always learn a decision a little late.
 */

import { bisector } from 'd3-array';
import { getMessageCategory, isMessageAboutSlot } from '../../cluster/messages';
import { describeMessage } from '../../cluster/presenters';
import { getTouchedSlots } from '../../cluster/serverQueries';
import type { Snapshot } from '../../scenario/run';
import type { Address } from '../../sim/address';
import { isMissing, listMissingSlots } from '../snapshot/missingSlots';
import { getServerRoles } from '../snapshot/serverRoles';
import { createAppendOnlyIndex } from './appendOnlyIndex';
import type { RunTrace, TracedMessage } from './runTrace';
import type { MarkedStep, SlotEvent } from './slotTrace';

/** The time from when a replica misses a slot until it has all that it has missed. */
export interface Lag {
  readonly server: Address;
  readonly openedAt: number;
  /** Null while it lacks any of the slots. */
  readonly closedAt: number | null;
  /** Both lists are in the order of their events. */
  readonly missed: readonly MissedSlot[];
  readonly learned: readonly LearnedSlot[];
}

interface MissedSlot {
  readonly slot: number;
  readonly eventIndex: number;
}

export interface LearnedSlot extends MissedSlot {
  /** The id of the message on whose arrival the server decided, if there was one. */
  readonly causeId: number | null;
  /** The sender of the decision or, in a round of the server's own, of the promise that reported the value. */
  readonly toldBy: Address | null;
}

interface GrowingLag extends Lag {
  closedAt: number | null;
  readonly missed: MissedSlot[];
  readonly learned: LearnedSlot[];
}

/** What the tracer knows about one replica. */
interface Replica {
  readonly server: Address;
  /** The decided slots that it lacks, but may still learn as usual. */
  readonly awaited: Set<number>;
  /** The slots of its open lag that it has yet to learn. */
  readonly lacking: Set<number>;
  lag: GrowingLag | undefined;
  lastLossAt: number;
}

type Past = Pick<RunTrace, 'messages' | 'slotEvents'>;

interface LagTracer {
  /** @param events what the step has added to the slot events */
  append(step: MarkedStep, events: readonly SlotEvent[], past: Past): void;
  getLags(): readonly Lag[];
}

/** Bounds the search for the promise that reported a value. */
const MAX_ROUND_MESSAGES = 1000;

const BY_EVENT = bisector(({ eventIndex }: MissedSlot) => eventIndex);
const indexBySlot = createAppendOnlyIndex((one: SlotEvent) => ('slot' in one ? one.slot : null));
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

/** The lags that were open at any of these events or were closed by one, as they stood after the last. */
export function listLagsBetween({ lags }: RunTrace, first: number, last: number): readonly Lag[] {
  const byOpening = bisector((index: number) => (lags[index] as Lag).openedAt);
  const byClosing = bisector((index: number) => (lags[index] as Lag).closedAt ?? Infinity);
  return [...indexByServer(lags).values()]
    .flatMap((own) => own.slice(byClosing.left(own, first), byOpening.right(own, last)))
    .sort((a, b) => a - b)
    .map((index) => copyUpTo(lags[index] as Lag, last));
}

/** The missed slots that the server has not learned yet. */
export function listLackingSlots({ missed, learned }: Lag): readonly number[] {
  // After the loss of a disk, a server misses a slot that it has already learned once.
  const learnedAt = new Map(learned.map(({ slot, eventIndex }) => [slot, eventIndex]));
  return missed
    .filter(({ slot, eventIndex }) => (learnedAt.get(slot) ?? -1) < eventIndex)
    .map(({ slot }) => slot);
}

/** Goes on from the snapshot after an event, given the messages up to that event. */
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
    replicas.set(server, { server, awaited, lacking, lag, lastLossAt: -1 });
  }
  for (const { to, fate, endEventIndex } of earlier.messages)
    if (isLoss(fate)) noteLoss(to, endEventIndex ?? 0);

  function noteLoss(server: Address, at: number): void {
    const replica = replicas.get(server);
    if (replica) replica.lastLossAt = Math.max(replica.lastLossAt, at);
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

  function append(step: MarkedStep, events: readonly SlotEvent[], past: Past): void {
    const { eventIndex: at, event, outcome, after } = step;
    for (const { wire, fate } of outcome.posted) if (isLoss(fate)) noteLoss(wire.to, at);
    if (outcome.ended && isLoss(outcome.ended.how)) noteLoss(outcome.ended.wire.to, at);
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

  return { append, getLags: () => lags };
}

const isReplica = (snapshot: Snapshot, server: Address): boolean =>
  getServerRoles(snapshot, server).includes('replica');

const listUnlearned = (snapshot: Snapshot, server: Address): readonly number[] =>
  isReplica(snapshot, server) ? listMissingSlots(snapshot, server) : [];

function hasMissed(
  { server, lastLossAt }: Replica,
  slot: number,
  { world }: Snapshot,
  { slotEvents }: Past,
): boolean {
  // No message brings anything to a server that is not running.
  if (world.nodes[server - 1]?.status !== 'up') return true;
  if (lastLossAt < 0) return false;
  const proposal = slotEvents[indexBySlot(slotEvents).get(slot)?.[0] ?? 0] as SlotEvent;
  if (lastLossAt < proposal.eventIndex) return false;
  return !world.wires.some(
    ({ to, message }) =>
      to === server &&
      getMessageCategory(message) === 'decided' &&
      isMessageAboutSlot(message, slot),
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
    lag.learned.push({ slot, eventIndex, causeId, toldBy: findTeller(messages, causeId, slot) });
  }
  if (lacking.size > 0) return;
  lag.closedAt = eventIndex;
  replica.lag = undefined;
}

function findTeller(
  messages: readonly TracedMessage[],
  causeId: number | null,
  slot: number,
): Address | null {
  const cause = messages[(causeId ?? 0) - 1];
  if (!cause) return null;
  if (getMessageCategory(cause.message) !== 'accepted') return cause.from;
  // A vote may come from a server that knew nothing of the value before this round.
  const isReport = ({ to, fate, message }: TracedMessage): boolean =>
    to === cause.to &&
    fate === 'received' &&
    describeMessage(message).reports.some((vote) => vote.slot === slot);
  const round = messages.slice(Math.max(0, cause.id - MAX_ROUND_MESSAGES), cause.id);
  return round.findLast(isReport)?.from ?? null;
}
