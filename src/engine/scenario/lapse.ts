/*
 * Finds the cause of a harm by experiment. The violations cannot tell it, because the checker keeps
 * only the first breach of each rule, which may have been harmless.
 */

import { range } from 'd3-array';
import { isJsonEqual } from '#lib/json';
import type { Violation } from '#protocols/api/properties/property';
import type { ClusterEvent, ClusterWorld } from '#protocols/api/world';
import { getClusterKernel } from '#protocols/registry/kernels';
import { CLUSTER_MESSAGE_TRAITS } from '#protocols/registry/messages';
import type { Address } from '#simulator/address';
import { ImpossibleEvent } from '#simulator/events';
import { findEnvelope } from '#simulator/world';
import { getAvailableBugs } from './bugCatalogue.ts';
import type { EventStep, Run, Snapshot } from './run.ts';

/** The last event from which on correct servers, given the same events, would have averted a harm. */
export interface Lapse {
  /** The event's number, or 0 if the lapse is a server's start. */
  readonly step: number;
  readonly server: Address;
  /** The bugs that caused the harm in this event. Empty if the event lost a disk instead. */
  readonly bugs: readonly string[];
  /** Further bugs that the harm needed or, if `isEachEnough`, that would each have done it alone. */
  readonly furtherBugs: readonly string[];
  readonly isEachEnough: boolean;
  /** The rules that the cause breaks in this event, also if the checker has kept only their earlier breaches. */
  readonly breaches: readonly Violation[];
  /** The event as it happened. Its snapshots have only its own violations. */
  readonly actual: EventStep;
  /** The same event without its cause. */
  readonly correct: EventStep;
  readonly harm: Violation;
}

type RecordedStep = Pick<EventStep, 'event' | 'before'> & {
  /** The server whose start this step repeats. A run's history has no event for a start. */
  readonly starts?: Address;
};

/** About a second's work for one search. It counts events and not time, so that every machine names the same cause. */
const MAX_REPLAYED_EVENTS = 3000;

/** How many further messages a replay delivers to see whether it has only put a harm off. */
const MAX_LATE_DELIVERIES = 100;

/**
 * Null if no event is a lapse, or if none is found within the budget.
 * @param getStep reads the run up to the harm. Steps are numbered from 1.
 */
export function findLapse(
  run: Run,
  getStep: (step: number) => RecordedStep,
  harm: Violation,
  budget = MAX_REPLAYED_EVENTS,
): Lapse | null {
  const { cluster } = run.scenario;
  const kernel = getClusterKernel(cluster);
  const unsafeBugs = getAvailableBugs({ ...cluster, clerks: 1 })
    .filter((bug) => bug.harm === 'safety')
    .map(({ id }) => id);

  const isHarmless = ({ violations }: Snapshot): boolean =>
    !violations.some((one) => isSameHarm(one, harm));

  /** The first snapshot of a run, as it was before this server started. */
  function undoStart(snapshot: Snapshot, node: Address): Snapshot {
    const { world } = kernel.step(snapshot.world, { type: 'crash', node, at: 0, storage: 'lost' });
    const wires = world.wires.filter(({ from }) => from !== node);
    return { ...snapshot, world: { ...world, wires } };
  }

  /** The steps below 1 are the servers' starts, of which the last server's is step 0. */
  function getStepOrStart(step: number): RecordedStep {
    if (step > 0) return getStep(step);
    const node = cluster.peers + step;
    const before = undoStart(run.initial, node);
    return { event: { type: 'restart', node, at: 0 }, before, starts: node };
  }

  /** Takes these steps again, without the bugs. `change` can alter each event. */
  function replay(
    steps: readonly RecordedStep[],
    bugs: readonly string[],
    change = (event: ClusterEvent) => event,
  ): Snapshot {
    const first = steps[0] as RecordedStep;
    let snapshot = first.starts ? run.initial : first.before;
    for (const { event, before, starts } of steps) {
      const from = starts ? undoStart(snapshot, starts) : snapshot;
      const world = { ...from.world, broken: listOtherBugs(before.world, bugs) };
      try {
        const same = change(redirect(event, before.world, world));
        snapshot = run.step({ ...from, world }, same).state;
      } catch (error) {
        // Correct servers have not sent this message or set this timer.
        if (!(error instanceof ImpossibleEvent)) throw error;
      }
    }
    return snapshot;
  }

  /** Delivers the messages that are in flight, and the messages that those cause. */
  function settle(snapshot: Snapshot): Snapshot {
    let last = snapshot;
    for (let count = 0; count < MAX_LATE_DELIVERIES && isHarmless(last); count++) {
      const event = kernel.next({ ...last.world, delivery: 'auto', timers: [] });
      if (!event) break;
      last = run.step(last, event).state;
    }
    return last;
  }

  /** Whether an event has another result without the bugs, or as `variant`. */
  function differs({ event, before }: RecordedStep, bugs: readonly string[], variant = event) {
    const { world } = before;
    const actual = kernel.step(world, event).world;
    const mended = kernel.step({ ...world, broken: listOtherBugs(world, bugs) }, variant).world;
    return !isJsonEqual({ ...actual, broken: [] }, { ...mended, broken: [] });
  }

  const losesDisk = (step: RecordedStep): boolean => differs(step, [], keepDisk(step.event));

  /**
   * Replays the run once without each suspect. A bug is guilty if the harm then stays away. If no
   * bug is, those are guilty that do the harm alone.
   * @param lapseStep a long run is replayed only in part, but at least from this step on
   */
  function trySuspects(suspects: readonly string[], lapseStep: number): Guilt {
    const affordable = harm.step - Math.floor(budget / suspects.length);
    const first = Math.min(lapseStep, Math.max(affordable, 1 - cluster.peers));
    const steps = range(first, harm.step + 1).map(getStepOrStart);
    const harmsWithout = (bugs: readonly string[]) => !isHarmless(replay(steps, bugs));
    const needed = suspects.filter((bug) => !harmsWithout([bug]));
    // A bug that only lets another bug do its harm sooner is not a cause.
    const lasting = needed.filter((bug) => isHarmless(settle(replay(steps, [bug]))));
    if (needed.length > 0 || harmsWithout(suspects))
      return { bugs: lasting.length > 0 ? lasting : needed, isEachEnough: false };
    const enough = suspects.filter((bug) => harmsWithout(suspects.filter((one) => one !== bug)));
    return { bugs: enough, isEachEnough: enough.length > 1 };
  }

  /** Those of the guilty bugs that act in an event. */
  function blame(recorded: RecordedStep, { bugs, isEachEnough }: Guilt): Blame {
    if (losesDisk(recorded)) return { bugs: [], furtherBugs: bugs, isEachEnough: false };
    // Each bug is tried without the others, since two bugs with the same effect hide each other.
    const { before } = recorded;
    const actsAlone = (bug: string): boolean => {
      const broken = listOtherBugs(
        before.world,
        bugs.filter((one) => one !== bug),
      );
      return differs({ ...recorded, before: { ...before, world: { ...before.world, broken } } }, [
        bug,
      ]);
    };
    const acting = bugs.filter((bug) => differs(recorded, [bug]));
    const named = [acting, bugs.filter(actsAlone)].find((list) => list.length > 0) ?? bugs;
    const own = isEachEnough ? named.slice(0, 1) : named;
    return { bugs: own, furtherBugs: bugs.filter((bug) => !own.includes(bug)), isEachEnough };
  }

  /** Takes one event without the bugs. It starts with no violations, so that the checker reports every breach. */
  function retake(event: ClusterEvent, from: Snapshot, bugs: readonly string[]): EventStep {
    const world = { ...from.world, broken: listOtherBugs(from.world, bugs) };
    const before = { ...from, world, violations: [] };
    const { state: after, record: outcome } = run.step(before, event);
    return { event, outcome, before, after };
  }

  function toLapse(step: number, guilt: Guilt): Lapse {
    const recorded = getStepOrStart(step);
    const cause = blame(recorded, guilt);
    const { event, before, starts } = recorded;
    const actual = retake(event, before, []);
    const correct = retake(keepDisk(event), before, [...cause.bugs, ...cause.furtherBugs]);
    // The checker never sees a start, so a breach there would have no event to point at.
    const breaches = (starts ? [] : actual.after.violations).filter(
      (one) =>
        one.kind === 'rule' && !correct.after.violations.some((other) => isSameHarm(one, other)),
    );
    return {
      ...cause,
      step: Math.max(step, 0),
      server: getActor(recorded),
      breaches,
      actual,
      correct,
      harm,
    };
  }

  /** The last step from which on the harm is averted without the suspects, and the suspects that were enabled since. */
  function search(isSuspect: (bug: string) => boolean) {
    const steps: RecordedStep[] = [];
    const suspects = new Set<string>();
    let eventsLeft = budget;
    for (let step = harm.step; step > -cluster.peers && eventsLeft-- > 0; step--) {
      const recorded = getStepOrStart(step);
      steps.unshift(recorded);
      const enabled = (recorded.before.world.broken ?? []).filter(isSuspect);
      for (const bug of enabled) suspects.add(bug);
      if (!differs(recorded, enabled, keepDisk(recorded.event))) continue;
      eventsLeft -= steps.length;
      if (eventsLeft >= 0 && isHarmless(replay(steps, [...suspects], keepDisk)))
        return { step, suspects: [...suspects] };
    }
    return null;
  }

  // Harmless bugs stay on at first. The recorded events may deliver a message that only such a bug
  // has sent, and the bug would be blamed because the replay has to skip them.
  const last = getStep(harm.step).before.world.broken ?? [];
  const hasOnlyHarmlessBugs = last.length > 0 && !last.some((bug) => unsafeBugs.includes(bug));
  const found =
    search((bug) => unsafeBugs.includes(bug)) ?? (hasOnlyHarmlessBugs ? search(() => true) : null);
  if (!found) return null;
  // A single suspect is tried too if a disk was lost, since the disk alone may be the cause.
  if (found.suspects.length <= (losesDisk(getStepOrStart(found.step)) ? 0 : 1))
    return toLapse(found.step, { bugs: found.suspects, isEachEnough: false });
  const guilt = trySuspects(found.suspects, found.step);
  const ofGuilty = search((bug) => guilt.bugs.includes(bug));
  return ofGuilty && toLapse(ofGuilty.step, guilt);
}

/** The bugs that replays have shown to cause a harm. */
interface Guilt {
  readonly bugs: readonly string[];
  /** Whether each does the harm alone. Otherwise the harm needs all of them. */
  readonly isEachEnough: boolean;
}

type Blame = Pick<Lapse, 'bugs' | 'furtherBugs' | 'isEachEnough'>;

const isSameHarm = (a: Violation, b: Violation): boolean =>
  a.property === b.property && a.kind === b.kind && a.proof.position === b.proof.position;

const listOtherBugs = ({ broken = [] }: ClusterWorld, bugs: readonly string[]): readonly string[] =>
  broken.filter((bug) => !bugs.includes(bug));

const keepDisk = (event: ClusterEvent): ClusterEvent =>
  event.type === 'crash' || event.type === 'restart' ? { ...event, storage: 'kept' } : event;

/** The node whose code an event runs. */
function getActor({ event, before }: RecordedStep): Address {
  if ('wire' in event) return findEnvelope(before.world, event.wire)?.to ?? 0;
  return 'node' in event ? event.node : 0;
}

/** The event in a world whose messages have other ids. It is impossible if its message was never sent there. */
function redirect(event: ClusterEvent, own: ClusterWorld, other: ClusterWorld): ClusterEvent {
  const old = 'wire' in event && findEnvelope(own, event.wire);
  if (!old) return event;
  const { identityOf } = CLUSTER_MESSAGE_TRAITS;
  const alike = [...other.wires, ...other.held].filter(
    ({ from, to, message }) =>
      from === old.from && to === old.to && message.kind === old.message.kind,
  );
  const twins = alike.filter(({ message }) => identityOf(message) === identityOf(old.message));
  const equals = twins.filter(({ message }) => isJsonEqual(message, old.message));
  // Without a bug, the same message may have another ballot. It then has another identity too.
  const isNew = ({ message }: (typeof alike)[number]): boolean =>
    ![...own.wires, ...own.held].some((one) => isJsonEqual(one.message, message));
  const twin =
    equals.find(({ copy }) => copy === old.copy) ?? equals[0] ?? twins[0] ?? alike.find(isNew);
  return { ...event, wire: twin?.id ?? 0 };
}
