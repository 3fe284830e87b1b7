import { isJsonEqual } from '#lib/json';
import { getSlotFacts } from '#protocols/api/historyVariables';
import type { ClusterSettings } from '#protocols/api/settings';
import { describeMessage } from '#protocols/registry/presenters';
import { getProtocol } from '#protocols/registry/protocols';
import {
  getFirstRetainedSlot,
  getLastDecidedSlot,
  getNextDecidedSlot,
  getServerDataAt,
  getTouchedSlots,
  isHole,
  isLeading,
} from '#protocols/registry/serverQueries';
import type { NotableKind } from '#protocols/shared/presenter';
import type { Value } from '#protocols/shared/value';
import type { ServerStatus } from '#protocols/shared/viewModels';
import type { Address } from '#simulator/address';
import { type EventTypeWith, hasTrait } from '#simulator/eventTraits';
import { isLinkCut } from '#simulator/links';
import type { CutLink } from '#simulator/world';
import type { EventStep, Snapshot } from '../scenario/run.ts';
import { getCutOffByPartition } from '../snapshot/cutOff.ts';
import { getHighestMin } from '../snapshot/logMarkers.ts';
import { findMinStanding } from '../snapshot/minStanding.ts';
import { getPartitionGroups } from '../snapshot/partitionGroups.ts';

/**
 * An event in the history of a run's log, such as a proposal, a decision, a fault or a new leader.
 * Each includes a summary of the cluster after it, so that any part of a long run can be drawn
 * without a replay.
 */
export type SlotEvent = ProposalEvent | DecisionEvent | StatusEvent | NetworkEvent | QuietEvent;

interface BaseEvent {
  readonly eventIndex: number;
  readonly after: ClusterStanding;
}

/**
 * The event in which a proposer starts on a slot with its own value, or a leader sends its first
 * accept for a slot.
 */
export interface ProposalEvent extends BaseEvent {
  readonly kind: 'proposal';
  readonly server: Address;
  readonly slot: number;
  readonly value: Value;
  /**
   * Whether some server already knew the slot's decision, so that this round can only help the
   * proposer catch up.
   */
  readonly isRedundant: boolean;
}

export interface DecisionEvent extends BaseEvent {
  readonly kind: 'decision';
  readonly server: Address;
  readonly slot: number;
  readonly value: Value;
  /** Whether this server is the first to decide the slot. */
  readonly isFirst: boolean;
  /** Whether the slot was decided before, but never with this value. That violates safety. */
  readonly isConflict: boolean;
  /** The id of the message that brought the decision, if one did. */
  readonly causeId: number | null;
}

export interface StatusEvent extends BaseEvent {
  readonly kind: EventTypeWith<'server'> | 'lead';
  readonly server: Address;
  /** Whether the server restarted with an empty disk. */
  readonly hasLostDisk?: boolean;
}

export interface NetworkEvent extends BaseEvent {
  readonly kind: 'network';
  /**
   * The links that were cut before this partition, and that the partition reconnected when it
   * replaced the earlier cuts.
   */
  readonly replacedCuts?: readonly CutLink[];
}

/**
 * An event that changes only the summary of the cluster in `after`, for example because slots are
 * garbage-collected or a leader steps down.
 */
interface QuietEvent extends BaseEvent {
  readonly kind: 'quiet';
}

export interface ClusterStanding {
  /** The status and progress of each server, in the order of their addresses. */
  readonly servers: readonly ServerStanding[];
  /** The number of slots that at least one server has decided. */
  readonly decidedCount: number;
  /** The highest Min of any server. */
  readonly min: number;
  /**
   * The servers that hold up garbage collection of the log because they are, or were, down or cut
   * off.
   */
  readonly minHeldBy: readonly Address[];
}

export interface ServerStanding {
  readonly status: ServerStatus;
  readonly isLeader: boolean;
  /** Whether the server is on a minority side of a partition. */
  readonly isCutOff: boolean;
  /**
   * The highest slot that the server has decided, or -1 if there is none. The server may have
   * forgotten that slot since.
   */
  readonly lastDecided: number;
  /** The server's lowest range of consecutive holes, or null if its log has no hole. */
  readonly holes: readonly [first: number, last: number] | null;
}

/** One step of a run, with the kinds of notable event that occurred in it. */
export interface MarkedStep extends EventStep {
  readonly eventIndex: number;
  readonly notables: readonly NotableKind[];
  readonly changesNetwork: boolean;
}

type WithoutBase<T> = T extends BaseEvent ? Omit<T, keyof BaseEvent> : never;
export type Happening = WithoutBase<SlotEvent>;

export const isPresent = ({ status, isCutOff }: ServerStanding): boolean =>
  status === 'up' && !isCutOff;

/**
 * Creates the slot event with which every trace begins. It holds the summary of the initial
 * cluster, so that such a summary exists for every event.
 */
export function createFirstSlotEvent(initial: Snapshot): SlotEvent {
  const { first } = getProtocol(initial.protocol);
  const servers = getServerStandings(initial, [], null);
  const after = { servers, decidedCount: 0, min: first, minHeldBy: [] };
  return { kind: 'quiet', eventIndex: 0, after };
}

/**
 * Returns the slot events that a step adds to the trace. For most steps the list is empty.
 * @param previous the summary of the cluster before the step
 */
export function findSlotEvents(
  step: MarkedStep,
  previous: ClusterStanding,
  settings: ClusterSettings,
): readonly SlotEvent[] {
  const { eventIndex, event, outcome, after, notables, changesNetwork } = step;
  const proposals = findProposals(step);
  if (notables.length + proposals.length === 0 && !changesNetwork) return [];

  const decisions = notables.includes('decide') ? findDecisions(step) : [];
  const restarted = event.type === 'restart' ? event.node : null;
  const decidedCount = previous.decidedCount + decisions.filter(({ isFirst }) => isFirst).length;
  const servers = getServerStandings(after, previous.servers, restarted);
  const min = notables.includes('forget') || restarted ? getHighestMin(after) : previous.min;
  const standing: ClusterStanding = {
    servers,
    decidedCount,
    min,
    minHeldBy: findMinHolders(after, servers, min, previous, settings),
  };

  const happenings: Happening[] = [];
  const replacedCuts = event.type === 'partition' ? listMendedLinks(step) : [];
  if (changesNetwork)
    happenings.push({ kind: 'network', ...(replacedCuts.length > 0 && { replacedCuts }) });
  if (hasTrait(event, 'server'))
    happenings.push({ kind: event.type, server: event.node, hasLostDisk: hasLostDisk(step) });
  const actor = outcome.node ?? 0;
  const isNewLeader = servers[actor - 1]?.isLeader && !previous.servers[actor - 1]?.isLeader;
  if (isNewLeader) happenings.push({ kind: 'lead', server: actor });
  // A lone server proposes and decides in one step, and another may decide and then propose anew.
  const isDecidedAtOnce = ({ slot }: { slot: number }): boolean =>
    decisions.some((decision) => decision.slot === slot);
  happenings.push(...decisions, ...proposals.filter((proposal) => !isDecidedAtOnce(proposal)));
  if (happenings.length === 0 && !isJsonEqual(standing, previous))
    happenings.push({ kind: 'quiet' });
  return happenings.map((happening) => ({ ...happening, eventIndex, after: standing }));
}

const listMendedLinks = ({ before, after }: EventStep): readonly CutLink[] =>
  before.world.cuts.filter(({ from, to }) => !isLinkCut(after.world.cuts, from, to));

/**
 * Whether a step only restores a cut link that the preceding partition had reconnected. A partition
 * replaces all earlier cuts, so the user's cuts are applied again right after it. Such a step is
 * not a new fault. The result is false if the cut splits one side of the partition.
 * @param latest the latest slot event before the step
 */
export function keepsCut(
  { event, eventIndex, before, after }: Omit<MarkedStep, 'notables' | 'changesNetwork'>,
  latest: SlotEvent,
): boolean {
  if (event.type !== 'cut' || latest.kind !== 'network') return false;
  const { replacedCuts = [] } = latest;
  return (
    eventIndex - latest.eventIndex <= replacedCuts.length &&
    isLinkCut(replacedCuts, event.link.from, event.link.to) &&
    getPartitionGroups(before.world)?.length === getPartitionGroups(after.world)?.length
  );
}

const isAbsent = (server: ServerStanding | undefined): boolean =>
  server !== undefined && !isPresent(server);

/**
 * Whether a step restarts a server with an empty disk. The disk may have been lost at the restart,
 * or earlier at the crash.
 */
export function hasLostDisk({ event, before }: Pick<MarkedStep, 'event' | 'before'>): boolean {
  if (event.type !== 'restart') return false;
  return event.storage === 'lost' || before.world.nodes[event.node - 1]?.disk === null;
}

export function findProposals({
  outcome,
  after,
  notables,
}: MarkedStep): WithoutBase<ProposalEvent>[] {
  const server = outcome.node;
  if (server === null) return [];
  const values = new Map<number, Value>();
  if (getProtocol(after.protocol).hasLeader) {
    const [acceptKind] = getProtocol(after.protocol).phaseMessageKinds.voted;
    for (const { wire } of outcome.posted) {
      if (wire.message.kind !== acceptKind) continue;
      const view = describeMessage(wire.message);
      if (view.routine === null) for (const { slot, value } of view.values) values.set(slot, value);
    }
  } else if (notables.includes('start')) {
    for (const { rule, because } of outcome.explanations)
      if (rule === 'proposer.start') values.set(Number(because.seq), String(because.own));
  }
  return [...values].map(([slot, value]) => {
    const isRedundant = getSlotFacts(after.facts, slot).learned.length > 0;
    return { kind: 'proposal', server, slot, value, isRedundant };
  });
}

/**
 * Returns the decisions that a server made in one step. They are read from the history variables
 * rather than from the rules that fired, because one rule may decide several slots.
 */
export function findDecisions({
  event,
  outcome,
  before,
  after,
}: MarkedStep): WithoutBase<DecisionEvent>[] {
  const server = outcome.node as Address;
  const causeId = outcome.ended?.wire.id ?? null;
  const worlds = { event, outcome, before: before.world, after: after.world };
  return getTouchedSlots(worlds, server).flatMap((slot) => {
    const earlier = getSlotFacts(before.facts, slot).learned;
    const learned = getSlotFacts(after.facts, slot).learned[earlier.length];
    if (!learned) return [];
    const { value } = learned;
    const isFirst = earlier.length === 0;
    const isConflict = !isFirst && earlier.every((one) => one.value !== value);
    return { kind: 'decision', server, slot, value, isFirst, isConflict, causeId };
  });
}

/**
 * Returns the status and log progress of each server.
 * @param previous the result for the previous event, which is reused where possible
 * @param restarted the server that has just restarted, if any. Its previous entry is ignored,
 *   because it may have lost its disk.
 */
function getServerStandings(
  snapshot: Snapshot,
  previous: readonly ServerStanding[],
  restarted: Address | null,
): readonly ServerStanding[] {
  const { world } = snapshot;
  const cutOff = getCutOffByPartition(snapshot);
  return world.nodes.map(({ address, status, state }) => {
    const known = address === restarted ? undefined : previous[address - 1];
    const standing: ServerStanding = {
      status,
      isLeader: state !== null && isLeading(state),
      isCutOff: cutOff.includes(address),
      ...findHoles(snapshot, address, known),
    };
    // Sharing what has not changed keeps the trace of a long run small.
    return known && isJsonEqual(known, standing) ? known : standing;
  });
}

/**
 * Returns a server's highest decided slot and its lowest range of holes. The search resumes from
 * the previous result in `known`, so its cost does not grow with the log.
 */
function findHoles(
  { world, protocol }: Snapshot,
  server: Address,
  known: ServerStanding | undefined,
): Pick<ServerStanding, 'lastDecided' | 'holes'> {
  const data = getServerDataAt(world, server);
  if (!data) return { lastDecided: -1, holes: null };
  const firstKept = getFirstRetainedSlot(data);
  const lastForgotten = firstKept > getProtocol(protocol).first ? firstKept - 1 : -1;
  const lastDecided = Math.max(getLastDecidedSlot(data), lastForgotten);
  const searchedUpTo = known ? (known.holes?.[0] ?? known.lastDecided + 1) : 0;
  let first = Math.max(firstKept, searchedUpTo);
  while (first < lastDecided && !isHole(data, first)) first++;
  if (first >= lastDecided) return { lastDecided, holes: null };
  return { lastDecided, holes: [first, getNextDecidedSlot(data, first) - 1] };
}

/**
 * Returns the servers that hold up garbage collection of the log because of a fault. A server that
 * has recovered stays in the list until it has caught up and reported its progress.
 */
function findMinHolders(
  snapshot: Snapshot,
  servers: readonly ServerStanding[],
  min: number,
  previous: ClusterStanding,
  settings: ClusterSettings,
): readonly Address[] {
  const addresses = snapshot.world.nodes.map(({ address }) => address);
  const stillHolding = min === previous.min ? previous.minHeldBy : [];
  const suspects = addresses.filter(
    (one) => isAbsent(servers[one - 1]) || stillHolding.includes(one),
  );
  if (suspects.length === 0) return [];
  const holders = findMinStanding(snapshot, settings)?.holders ?? [];
  return suspects.filter((one) => holders.some(({ server }) => server === one));
}
