/*
 * Summarizes a run as a list of entries. The timeline draws each entry as a column, and the closing
 * caption is based on them. In this example, S1 crashes in phase 1, and its client's retry leaves a
 * hole:
 *
 * slot events                            entries
 * S1 proposes a=x in 0                   unfinished: 0, a=x, by S1
 * S1 crashes                             status: S1 crashed
 * S2 proposes a=x in 1; S2, S3 decide    decided: 1, a=x, by S2, at S2 and S3
 * S2 proposes no-op in 0; S2, S3 decide  decided: 0, no-op, by S2, at S2 and S3
 * S1 restarts, and decides 0 and 1       status: S1 restarted; catch-up: S1 gets 0 and 1
 *
 * A proposal that simply succeeds needs no entry besides its decision. Only the end of the run is
 * read, so the cost does not grow with the run's length.
 */

import { getSlotFacts } from '#protocols/api/historyVariables';
import { getMessageCategory } from '#protocols/registry/messages';
import { describeMessage } from '#protocols/registry/presenters';
import { NO_OP, type Value } from '#protocols/shared/value';
import type { Address } from '#simulator/address';
import { createAppendOnlyIndex, getItemsAt } from '../../../history/appendOnlyIndex.ts';
import type { TracedMessage } from '../../../history/runTrace.ts';
import type {
  ClusterStanding,
  DecisionEvent,
  NetworkEvent,
  ProposalEvent,
  SlotEvent,
  StatusEvent,
} from '../../../history/slotTrace.ts';
import type { Position } from '../../../history/traceQueries.ts';
import { countSlotEvents } from '../../../history/traceQueries.ts';
import { listChoices } from '../bands/bandResult.ts';
import { findLagOf } from './catchUps.ts';
import { createLaneOrder } from './laneOrder.ts';
import { isInLongCatchUp, joinLongCatchUps } from './longCatchUps.ts';

/**
 * One item in the summary of a run, such as a slot's decision, a catch-up or a crash. The timeline
 * draws it as a column.
 */
export type HistoryEntry =
  DecidedEntry | CatchUpEntry | UnfinishedEntry | RefusedEntry | StatusEntry;

/**
 * A timeline column for the first decision of a value in a slot, together with the other servers
 * that learned the decision without delay.
 */
export interface DecidedEntry {
  readonly kind: 'decided';
  readonly slot: number;
  readonly value: Value;
  readonly proposer: Address;
  readonly decisions: DecisionEvent[];
}

/**
 * A timeline column for decisions that were learned late. Servers that learn the same slot one
 * after the other share a column.
 */
export interface CatchUpEntry {
  readonly kind: 'catchUp';
  readonly decisions: DecisionEvent[];
  /**
   * The value that the lagging server proposed without success in every slot of this catch-up, or
   * undefined if there is no such value. The server learned the decisions through those failed
   * rounds.
   */
  lostValue: Value | undefined;
}

/**
 * A timeline column for a proposal that was interrupted by a fault or by another decision, or that
 * is still running.
 */
export interface UnfinishedEntry {
  readonly kind: 'unfinished';
  readonly proposal: ProposalEvent;
  /**
   * The event of the fault or decision that interrupted the proposal. It is Infinity while the
   * proposal is running.
   */
  readonly overtakenAt: number;
  /** The event up to which the proposal's timeline column shows its progress. */
  lastEvent: number;
  /**
   * Whether the proposer got the slot decided after all. A separate {@link DecidedEntry} then shows
   * that decision.
   */
  hasSucceeded?: boolean;
  /**
   * The event at which the proposal's value was chosen. If that happens after the interrupted
   * proposal's timeline column has ended, the proposal gets a second column. Only that second
   * column has this field.
   */
  readonly chosenAt?: number;
}

/**
 * A timeline column for a PMMC replica's proposal that never got a round, because the leader used
 * another replica's proposal for the slot.
 */
export interface RefusedEntry {
  readonly kind: 'refused';
  readonly server: Address;
  readonly slot: number;
  readonly value: Value;
  readonly eventIndex: number;
  /** The event at which the slot was decided. From then on, it is known that the proposal lost. */
  readonly refusedAt: number;
}

export interface StatusEntry {
  readonly kind: 'status';
  readonly event: StatusEvent | NetworkEvent;
}

export interface SlotHistory {
  readonly entries: readonly HistoryEntry[];
  /** The servers' status and progress before the first of `entries`. */
  readonly start: ClusterStanding;
  readonly changes: readonly StandingChange[];
}

/**
 * A change in the servers' status or progress. `position` is the index of the {@link HistoryEntry}
 * for the event that caused it, or lies halfway between two indexes if that event has no entry.
 */
export interface StandingChange {
  readonly position: number;
  readonly after: ClusterStanding;
}

export interface HistoryOptions {
  /** The minimum number of entries (timeline columns) to list, if the run has that many. */
  readonly minEntries: number;
  /**
   * Whether to leave an event out of the timeline's columns, because it is drawn in another way.
   */
  isLeftOut?(event: SlotEvent): boolean;
}

/**
 * The maximum number of events that are read for each requested timeline column. This bounds the
 * work for a long catch-up.
 */
const MAX_EVENTS_PER_ENTRY = 30;

const indexReplicaProposals = createAppendOnlyIndex(({ message }: TracedMessage) =>
  message.kind === 'propose' ? message.slot : null,
);

export function getSlotHistory(source: Position, options: HistoryOptions): SlotHistory {
  const all = source.trace.slotEvents;
  const end = countSlotEvents(all, source.eventIndex);
  const first = findFirstEvent(all, end, options.minEntries);
  const events = all.slice(first, end).filter((event) => !options.isLeftOut?.(event));
  const builder = createHistoryBuilder(source);
  const changes = events.map((event) => ({ position: builder.add(event), after: event.after }));
  const start = (all[first - 1] as SlotEvent).after;
  return joinLongCatchUps({ entries: builder.finish(), start, changes }, source.trace);
}

const opensEntry = ({ isFirst, isConflict }: DecisionEvent): boolean => isFirst || isConflict;

function findFirstEvent(events: readonly SlotEvent[], end: number, minEntries: number): number {
  const earliest = Math.max(1, end - minEntries * MAX_EVENTS_PER_ENTRY);
  let first = end;
  let entries = 0;
  while (first > earliest && entries <= minEntries) {
    first--;
    const event = events[first] as SlotEvent;
    const isNewValue = event.kind === 'decision' && opensEntry(event);
    const isStatus = !['decision', 'proposal', 'quiet'].includes(event.kind);
    if (isNewValue || isStatus) entries++;
  }
  // The events of one step share one summary of the cluster (`after`), so the history must not
  // begin among them.
  while (first > 1 && first < end && events[first - 1]?.after === events[first]?.after) first--;
  return first;
}

function createHistoryBuilder({ trace, snapshot, eventIndex }: Position) {
  const entries: HistoryEntry[] = [];
  const proposals: ProposalEvent[] = [];
  /** The proposals that have not succeeded, and are not yet listed in the history as unfinished. */
  let running: ProposalEvent[] = [];
  /**
   * The entries of interrupted proposals whose `lastEvent` is not fixed yet. Until it is, the
   * proposal's messages in flight still count as its progress.
   */
  let settling: UnfinishedEntry[] = [];
  const lanes = createLaneOrder();

  const push = (entry: HistoryEntry): number => entries.push(entry) - 1;

  function overtake(overtakenAt: number, isOvertaken: (proposal: ProposalEvent) => boolean): void {
    for (const proposal of running.filter(isOvertaken)) {
      const entry: UnfinishedEntry = {
        kind: 'unfinished',
        proposal,
        overtakenAt,
        lastEvent: eventIndex,
      };
      push(entry);
      settling.push(entry);
    }
    running = running.filter((proposal) => !isOvertaken(proposal));
  }

  function settle(lastEvent: number): void {
    for (const entry of settling) entry.lastEvent = lastEvent;
    settling = [];
  }

  function addFirstDecision(decision: DecisionEvent): number {
    const { slot, value } = decision;
    const proposer = findProposer(decision);
    const isWinner = (one: ProposalEvent): boolean => one.slot === slot && one.server === proposer;
    // Servers that fill the same hole, or carry the same request, are no rivals.
    running = running.filter(
      (one) => !isWinner(one) && !(one.slot === slot && one.value === value),
    );
    overtake(decision.eventIndex, (one) => one.slot <= slot);
    for (const entry of settling) entry.hasSucceeded = isWinner(entry.proposal);
    settle(decision.eventIndex - 1);
    if (decision.isFirst) entries.push(...listLostProposals(decision));
    return push({ kind: 'decided', slot, value, proposer, decisions: [decision] });
  }

  /**
   * Returns one entry for each losing value that PMMC replicas proposed for the decided slot, but
   * that no leader ever proposed.
   */
  function listLostProposals({
    slot,
    value,
    eventIndex: decidedAt,
  }: DecisionEvent): RefusedEntry[] {
    const sent = getItemsAt(trace.messages, indexReplicaProposals(trace.messages).get(slot));
    const drawn = new Set([
      value,
      ...proposals.flatMap((one) => (one.slot === slot ? one.value : [])),
    ]);
    return sent.flatMap(({ message, from: server, sentEventIndex: eventIndex }) => {
      const own = describeMessage(message).values[0]?.value ?? value;
      if (eventIndex > decidedAt || drawn.has(own)) return [];
      drawn.add(own);
      return {
        kind: 'refused',
        server,
        slot,
        value: own,
        eventIndex,
        refusedAt: decidedAt,
      };
    });
  }

  /**
   * Returns the server whose ballot led to a decision. That may not be the first server to decide:
   * in PMMC, the first is a replica that a leader has notified.
   */
  function findProposer({ server, slot, value, causeId }: DecisionEvent): Address {
    const cause = causeId === null ? undefined : trace.messages[causeId - 1];
    const { chosen, asked } = getSlotFacts(snapshot.facts, slot);
    // With a bug, a server may decide a value that was never chosen.
    const wasChosen = chosen.some((one) => one.value === value);
    const proposers = (wasChosen ? chosen : asked)
      .filter((one) => one.value === value)
      .map(({ ballot }) => ballot.server);
    const wasTold = cause !== undefined && getMessageCategory(cause.message) === 'decided';
    if (wasTold) return cause.from;
    // A bug may let servers share ballots, which then do not tell who proposed.
    const hasCountedVotes =
      cause !== undefined &&
      getMessageCategory(cause.message) === 'accepted' &&
      proposals.some((one) => one.slot === slot && one.server === server);
    if (hasCountedVotes) return server;
    return proposers.includes(server) ? server : (proposers[0] ?? server);
  }

  function addLaterDecision(decision: DecisionEvent): number {
    const { server, slot, value } = decision;
    const position = entries.findLastIndex(
      (one) => one.kind === 'decided' && one.slot === slot && one.value === value,
    );
    const entry = entries[position];
    if (entry?.kind === 'decided') {
      const isRepeated = entry.decisions.some((one) => one.server === server);
      if (lanes.allows(server, position) && !isRepeated) {
        entry.decisions.push(decision);
        return position;
      }
    }
    const own = proposals.findLast((one) => one.slot === slot && one.server === server);
    const hasLost = own?.isRedundant && own.value !== value && own.value !== NO_OP;
    const lostValue = hasLost ? own.value : undefined;
    const at = findCatchUpToJoin(decision, lostValue);
    const catchUp = entries[at];
    if (catchUp?.kind !== 'catchUp')
      return push({ kind: 'catchUp', decisions: [decision], lostValue });
    catchUp.decisions.push(decision);
    if (catchUp.lostValue !== lostValue) catchUp.lostValue = undefined;
    return at;
  }

  /**
   * Returns the index of the catch-up column that a late decision can join, or -1 if none fits.
   * Only the catch-up columns at the end of the list are considered. It prefers the column of the
   * same server, and then a column that has the same slot.
   */
  function findCatchUpToJoin(decision: DecisionEvent, lostValue: Value | undefined): number {
    const first = entries.findLastIndex(({ kind }) => kind !== 'catchUp') + 1;
    const latest = entries.slice(first) as CatchUpEntry[];
    const isOwn = ({ server }: DecisionEvent): boolean => server === decision.server;
    const own = latest.findLast(({ decisions }) => decisions.some(isOwn));
    const entry =
      own ??
      latest.findLast(({ decisions }) => decisions.some(({ slot }) => slot === decision.slot));
    const fits =
      entry !== undefined && (entry.decisions.every(isOwn) || mayShare(entry, decision, lostValue));
    return fits ? first + latest.indexOf(entry) : -1;
  }

  /**
   * Whether another server's late decision may join the timeline column of a catch-up. The column
   * has one heading, which must be true of all its decisions.
   */
  function mayShare(
    entry: CatchUpEntry,
    decision: DecisionEvent,
    lostValue: Value | undefined,
  ): boolean {
    const first = entry.decisions[0] as DecisionEvent;
    const hasLostProposal = entry.lostValue !== undefined || lostValue !== undefined;
    const isLong = [decision, ...entry.decisions].some((one) => isInLongCatchUp(trace, one));
    if (hasLostProposal || isLong) return false;
    const wasBehind = (one: DecisionEvent): boolean => findLagOf(trace, one) !== null;
    const wasToldByFirst = trace.messages[(decision.causeId ?? 0) - 1]?.from === first.server;
    return wasToldByFirst || wasBehind(decision) === wasBehind(first);
  }

  function addStatus(event: StatusEvent | NetworkEvent): number {
    const { kind } = event;
    if (kind === 'network' || kind === 'lead') overtake(event.eventIndex, () => true);
    if (kind === 'crash' || kind === 'pause')
      overtake(event.eventIndex, (one) => one.server === event.server);
    const position = push({ kind: 'status', event });
    lanes.addTurningPoint(position);
    if (kind === 'restart' || kind === 'resume') settle(event.eventIndex - 1);
    return position;
  }

  /**
   * If an interrupted proposal has since got its value chosen, returns a second entry (timeline
   * column) to show that. Once the slot is decided, the decision's entry replaces it.
   */
  function resume(entry: HistoryEntry): UnfinishedEntry | [] {
    if (entry.kind !== 'unfinished') return [];
    const { proposal, lastEvent } = entry;
    const { slot, server } = proposal;
    const chosenAt =
      listChoices(trace, slot).find(({ ballot }) => ballot.server === server)?.eventIndex ?? 0;
    const isLatest =
      proposals.findLast((one) => one.slot === slot && one.server === server) === proposal;
    const isDecided = getSlotFacts(snapshot.facts, slot).learned.length > 0;
    if (chosenAt <= lastEvent || chosenAt > eventIndex || !isLatest || isDecided) return [];
    return { kind: 'unfinished', proposal, overtakenAt: Infinity, lastEvent: eventIndex, chosenAt };
  }

  return {
    /** Adds an event to the history. Returns the index of its entry, or a position between two if it has none. */
    add(event: SlotEvent): number {
      if (event.kind === 'decision') {
        const position = opensEntry(event) ? addFirstDecision(event) : addLaterDecision(event);
        lanes.addMark(event.server, position);
        return position;
      }
      if (event.kind === 'proposal') {
        proposals.push(event);
        const isRepeated = running.some(
          ({ slot, server }) => slot === event.slot && server === event.server,
        );
        if (!event.isRedundant && !isRepeated) running.push(event);
      } else if (event.kind !== 'quiet') return addStatus(event);
      return entries.length - 0.5;
    },
    finish(): readonly HistoryEntry[] {
      entries.push(...entries.flatMap(resume));
      for (const proposal of running)
        push({ kind: 'unfinished', proposal, overtakenAt: Infinity, lastEvent: eventIndex });
      return entries;
    },
  };
}
