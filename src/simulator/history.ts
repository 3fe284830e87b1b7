import { createSnapshotTree, ROOT_SNAPSHOT_ID, type SnapshotId } from './snapshotTree.ts';

export { ROOT_SNAPSHOT_ID, type SnapshotId } from './snapshotTree.ts';

/** The state after a step, and a record of what the step did. */
export interface HistoryStep<State, Record, Finding = unknown> {
  readonly state: State;
  readonly record: Record;
  /** Expensive results that are saved for replays; absent for nearly all steps. */
  readonly findings?: readonly Finding[];
}

/** A pure step function over any state type. */
export interface HistoryStepper<State, Event, Record, Finding = unknown> {
  /**
   * Applies an event to a state.
   * @param known the expensive results (`findings`) that were saved when this step first
   *   ran. They are passed when the step is replayed, so that they need not be recomputed.
   */
  step(state: State, event: Event, known?: readonly Finding[]): HistoryStep<State, Record, Finding>;
  sameEvent(a: Event, b: Event): boolean;
}

/**
 * An append-only tree of snapshots, the points that a run has reached. A snapshot is stored as its
 * parent plus an event. Its state and its step's record are rebuilt by replaying events from the
 * nearest state that is kept in memory. Repeating an earlier event follows the existing branch.
 */
export interface History<State, Event, Record> {
  /** Number of snapshots, including the root. */
  readonly size: number;
  /** Returns the child reached by `event`, creating it unless it already exists. */
  extend(snapshot: SnapshotId, event: Event): SnapshotId;
  stateAt(snapshot: SnapshotId): State;
  /**
   * Replays events towards a snapshot for as long as `hasTime` returns true. Returns true once the
   * snapshot is reached, after which {@link stateAt} returns it immediately.
   */
  replayTowards(snapshot: SnapshotId, hasTime: () => boolean): boolean;
  parentOf(snapshot: SnapshotId): SnapshotId | null;
  /** Number of events between the root and this snapshot. */
  eventIndexOf(snapshot: SnapshotId): number;
  /**
   * Returns the event that led to this snapshot. `recordOf` returns the record of what that event
   * did. Both are undefined only for the root.
   */
  eventOf(snapshot: SnapshotId): Event | undefined;
  recordOf(snapshot: SnapshotId): Record | undefined;
  /** Returns the children of a snapshot, in the order in which they were created. */
  childrenOf(snapshot: SnapshotId): readonly SnapshotId[];
}

/**
 * The initial number of steps between keyframes (states that are kept in memory). A typical seek
 * replays half as many steps.
 */
const KEYFRAME_INTERVAL = 50;
/**
 * The maximum number of keyframes (states that are kept in memory). Beyond this, every second
 * keyframe is dropped, which bounds memory in long runs.
 */
const MAX_KEYFRAMES = 1000;
/**
 * The maximum number of replayed steps that are cached, which keeps scrubbing back and forth
 * through a run fast.
 */
const MAX_CACHED_STEPS = 300;
/**
 * How many of the newest steps are kept in memory, because the views ask for their records. Keeping
 * more would burden the garbage collector.
 */
const RECENT_STEPS = 32;

const NO_FINDINGS: readonly never[] = [];

export function createHistory<State, Event, Record, Finding = unknown>(
  initial: State,
  stepper: HistoryStepper<State, Event, Record, Finding>,
): History<State, Event, Record> {
  type Step = HistoryStep<State, Record>;
  const tree = createSnapshotTree();
  const events: Event[] = [undefined as Event];
  const findings = new Map<SnapshotId, readonly Finding[]>();
  const keyframes = new Map<SnapshotId, State>([[ROOT_SNAPSHOT_ID, initial]]);
  let keyframeEvery = KEYFRAME_INTERVAL;
  // An LRU cache: insertion order is age, and reused entries move to the end.
  const cache = new Map<SnapshotId, Step>();
  /** The newest steps, in a ring buffer indexed by snapshot id. */
  const latest: { readonly snapshot: SnapshotId; readonly stepped: Step }[] = [];

  function addToCache(snapshot: SnapshotId, stepped: Step): void {
    cache.delete(snapshot);
    cache.set(snapshot, stepped);
    if (cache.size <= MAX_CACHED_STEPS) return;
    for (const oldest of cache.keys()) {
      cache.delete(oldest);
      return;
    }
  }

  function getCached(snapshot: SnapshotId): Step | undefined {
    const held = latest[snapshot % RECENT_STEPS];
    return held?.snapshot === snapshot ? held.stepped : cache.get(snapshot);
  }

  const getKnownState = (snapshot: SnapshotId) =>
    getCached(snapshot)?.state ?? keyframes.get(snapshot);

  const replayStep = (before: State, snapshot: SnapshotId) =>
    stepper.step(before, events[snapshot] as Event, findings.get(snapshot) ?? NO_FINDINGS);

  const stateAt = (snapshot: SnapshotId) => rebuild(snapshot, () => true) as State;

  /**
   * Rebuilds a snapshot's state by replaying from the nearest known state. If time runs out, it
   * caches the last state reached and returns undefined.
   */
  function rebuild(snapshot: SnapshotId, hasTime: () => boolean): State | undefined {
    const path: SnapshotId[] = [];
    let ancestor = assertValid(snapshot);
    let state = getKnownState(ancestor);
    while (state === undefined) {
      path.push(ancestor);
      ancestor = tree.parentOf(ancestor) as SnapshotId;
      state = getKnownState(ancestor);
    }
    while (path.length > 0) {
      ancestor = path.pop() as SnapshotId;
      const stepped = replayStep(state, ancestor);
      state = stepped.state;
      const mustWait = path.length > 0 && !hasTime();
      // Scrubbing and stepping back will need the final stretch next.
      if (mustWait || path.length < MAX_CACHED_STEPS / 2) addToCache(ancestor, stepped);
      if (mustWait) return undefined;
    }
    return state;
  }

  function recordOf(snapshot: SnapshotId): Record | undefined {
    const parent = tree.parentOf(assertValid(snapshot));
    if (parent === null) return undefined;
    const held = getCached(snapshot);
    if (held) return held.record;
    const stepped = replayStep(stateAt(parent), snapshot);
    addToCache(snapshot, stepped);
    return stepped.record;
  }

  function assertValid(snapshot: SnapshotId): SnapshotId {
    if (snapshot >= 0 && snapshot < tree.size) return snapshot;
    throw new RangeError(`no snapshot ${snapshot} in a history of ${tree.size}`);
  }

  function extend(snapshot: SnapshotId, event: Event): SnapshotId {
    const same = tree
      .childrenOf(assertValid(snapshot))
      .find((child) => stepper.sameEvent(events[child] as Event, event));
    if (same !== undefined) return same;
    const stepped = stepper.step(stateAt(snapshot), event);
    const id = tree.add(snapshot);
    events.push(event);
    latest[id % RECENT_STEPS] = { snapshot: id, stepped };
    if (stepped.findings) findings.set(id, stepped.findings);
    if (tree.eventIndexOf(id) % keyframeEvery === 0) addKeyframe(id, stepped.state);
    return id;
  }

  function addKeyframe(snapshot: SnapshotId, state: State): void {
    keyframes.set(snapshot, state);
    if (keyframes.size <= MAX_KEYFRAMES) return;
    keyframeEvery *= 2;
    for (const held of keyframes.keys())
      if (tree.eventIndexOf(held) % keyframeEvery > 0) keyframes.delete(held);
  }

  return {
    get size() {
      return tree.size;
    },
    extend,
    stateAt,
    replayTowards: (snapshot, hasTime) => rebuild(snapshot, hasTime) !== undefined,
    parentOf: (snapshot) => tree.parentOf(assertValid(snapshot)),
    eventIndexOf: (snapshot) => tree.eventIndexOf(assertValid(snapshot)),
    eventOf: (snapshot) => events[assertValid(snapshot)],
    recordOf,
    childrenOf: (snapshot) => tree.childrenOf(assertValid(snapshot)),
  };
}
