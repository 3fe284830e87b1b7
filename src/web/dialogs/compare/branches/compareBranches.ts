import type { BranchReader } from '#engine/history/branch';
import type { BranchRecords } from '#engine/history/branchRecords';
import type { RunTrace, TracedMessage } from '#engine/history/runTrace';
import { getCountersAt } from '#engine/narration/facts/counters';
import { getSlotFacts } from '#engine/safety/recordFacts';
import type { Snapshot } from '#engine/scenario/run';
import { getClientWaitStats } from '#engine/session/sandbox/compareProtocols';
import { getReplicaViews } from '#engine/snapshot/keyValue';
import { formatLogCellLabel, getHighestSlot, getLogCell } from '#engine/snapshot/logCells';
import { getProtocolLabels } from '#engine/snapshot/protocolLabels';
import { binarySearchFirst } from '#lib/binarySearch';
import type { ClusterEvent } from '#protocols/api/world';
import type { Value } from '#protocols/shared/value';
import type { LogCellState } from '#protocols/shared/viewModels';
import type { Address } from '#simulator/address';
import type { Micros } from '#simulator/time';

/** Corresponding values on two branches. */
interface Pair<T> {
  readonly a: T;
  readonly b: T;
  readonly differs: boolean;
}

export interface SlotComparison {
  readonly seq: number;
  /** The first value chosen; null if there is none. */
  readonly chosen: Pair<Value | null>;
  /** One per server, ordered by address. */
  readonly cells: readonly Pair<LogCellState>[];
  readonly differs: boolean;
}

/** The two replicas' values for one key; null if absent. */
interface EntryPair extends Pair<string | null> {
  readonly key: string;
}

export interface ReplicaComparison {
  readonly server: Address;
  readonly entries: readonly EntryPair[];
  readonly differs: boolean;
}

/** Covers every slot known on either branch. */
export function compareSlots(a: Snapshot, b: Snapshot): readonly SlotComparison[] {
  const { first } = getProtocolLabels(a.protocol);
  const last = Math.max(getHighestSlot(a), getHighestSlot(b));
  return Array.from({ length: Math.max(0, last - first + 1) }, (_, i) =>
    compareSlot(a, b, first + i),
  );
}

function compareSlot(a: Snapshot, b: Snapshot, seq: number): SlotComparison {
  const chosen = pair(chosenIn(a, seq), chosenIn(b, seq));
  const cells = a.world.nodes.map(({ address }) => {
    const [one, other] = [getLogCell(a, address, seq), getLogCell(b, address, seq)];
    return {
      a: one,
      b: other,
      differs: cellContent(one, a.protocol) !== cellContent(other, b.protocol),
    };
  });
  return { seq, chosen, cells, differs: chosen.differs || cells.some(({ differs }) => differs) };
}

/** Ignores whether the server is down, which would make all its cells differ. */
const cellContent = (cell: LogCellState, protocol: Snapshot['protocol']) =>
  formatLogCellLabel({ ...cell, down: false }, getProtocolLabels(protocol));

const chosenIn = ({ facts }: Snapshot, seq: number): Value | null =>
  getSlotFacts(facts, seq).chosen[0]?.value ?? null;

function pair<T>(a: T, b: T): Pair<T> {
  return { a, b, differs: a !== b };
}

/** At most `max` slots, in order, preferring those that differ. */
export function pickSlotsToShow(
  slots: readonly SlotComparison[],
  max: number,
): readonly SlotComparison[] {
  if (slots.length <= max) return slots;
  const differing = slots.filter(({ differs }) => differs).slice(0, max);
  if (differing.length > 0) return differing;
  return slots.slice(-max);
}

/** Empty if nothing executes the log. */
export function compareReplicas(a: Snapshot, b: Snapshot): readonly ReplicaComparison[] {
  const others = getReplicaViews(b);
  const pairs = getReplicaViews(a).map(({ server, entries }, i) => {
    const [one, other] = [new Map(entries), new Map(others[i]?.entries)];
    const keys = [...new Set([...one.keys(), ...other.keys()])].sort();
    const both = keys.map((key) => {
      return { key, ...pair(one.get(key) ?? null, other.get(key) ?? null) };
    });
    return { server, entries: both, differs: both.some(({ differs }) => differs) };
  });
  return pairs.some(({ entries }) => entries.length > 0) ? pairs : [];
}

export interface ComparedBranch {
  readonly length: number;
  readonly trace: RunTrace;
  readonly records: BranchRecords;
  snapshotAt(eventIndex: number): Snapshot;
  timeAt(eventIndex: number): Micros;
}

export function toComparedBranch(reader: BranchReader): ComparedBranch {
  return {
    length: reader.length,
    trace: reader.trace(),
    records: { ...reader, snapshotAt: (at) => (at < 0 ? undefined : reader.snapshotAt(at)) },
    snapshotAt: reader.snapshotAt,
    timeAt: (eventIndex) => timeOf(reader.eventAt(eventIndex)),
  };
}

/** Event index 0 has no event and is at time 0. */
const timeOf = (event: ClusterEvent | undefined): Micros => event?.at ?? 0;

/** The last event at or before `time`, but no earlier than the fork. */
export function findEventIndexAtTime(branch: ComparedBranch, time: Micros, fork: number): number {
  const later = branch.length - fork;
  return fork + binarySearchFirst(later, (i) => branch.timeAt(fork + i + 1) > time);
}

export function getBranchCostsAt(
  { trace, snapshotAt, timeAt }: ComparedBranch,
  eventIndex: number,
) {
  const snapshot = snapshotAt(eventIndex);
  const { messages, commands } = getCountersAt(trace, snapshot.facts, eventIndex);
  const { answered, calls } = getClientWaitStats(snapshot, snapshot.world.now);
  return { messages, commands, answered, calls, time: timeAt(eventIndex) };
}

/**
 * Messages of one branch that are missing or had a different fate on the other. Fates after
 * `until`, the time that both branches have reached, are ignored.
 */
export function findDifferingMessages(
  one: readonly TracedMessage[],
  other: readonly TracedMessage[],
  until: Micros,
): readonly TracedMessage[] {
  const known = new Set(other.map((message) => messageKey(message, until)));
  return one.filter((message) => !known.has(messageKey(message, until)));
}

function messageKey(traced: TracedMessage, until: Micros): string {
  const { from, to, message, sentAt, fate, endedAt } = traced;
  const end = endedAt === null || endedAt > until ? null : [fate, endedAt];
  return JSON.stringify([from, to, sentAt, end, message]);
}
