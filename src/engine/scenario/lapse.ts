/*
 * Finds the event that caused a wrong outcome, such as two values being chosen, by replaying the
 * run without its bugs. The recorded violations cannot identify the cause, because the safety
 * checker keeps only the first violation of each rule, which may have been harmless.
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

/**
 * The event that is blamed for a harm (a wrong outcome, such as two chosen values). It is the
 * latest event from which replaying the run with bugs turned off and disks intact prevents the
 * harm.
 */
export interface Lapse {
  /** The number of the blamed event, or 0 if the blame falls on a server's startup. */
  readonly step: number;
  readonly server: Address;
  /**
   * The bugs that caused the wrong outcome in this event. The list is empty if the cause is that
   * the event lost a disk.
   */
  readonly bugs: readonly string[];
  /**
   * Other bugs that are involved. The harm needed them too or, if `isEachEnough` is true, each of
   * them would have caused it alone.
   */
  readonly furtherBugs: readonly string[];
  readonly isEachEnough: boolean;
  /**
   * The bugs that only brought the harm sooner. Without one of them this run's events would be
   * harmless, but the messages still in flight would do the same harm.
   */
  readonly hasteningBugs: readonly string[];
  /**
   * The protocol rules that the bugs or the lost disk break in this event. A rule is included even
   * if the run has already broken it earlier, and so reports no violation of it here.
   */
  readonly breaches: readonly Violation[];
  /** The blamed event as it happened. Its snapshots contain only the violations of this event. */
  readonly actual: EventStep;
  /** The blamed event as it would have happened without the bugs or the lost disk. */
  readonly correct: EventStep;
  readonly harm: Violation;
}

type RecordedStep = Pick<EventStep, 'event' | 'before'> & {
  /**
   * Set if this step is a stand-in for the startup of this server. A run's history has no real
   * event for a startup.
   */
  readonly starts?: Address;
};

/**
 * The maximum number of events that one search replays, which takes about a second. The limit
 * counts events rather than time, so that every computer reports the same cause.
 */
const MAX_REPLAYED_EVENTS = 3000;

/**
 * The maximum number of extra messages that a replay delivers at its end, to check whether the
 * wrong outcome was prevented or only delayed.
 */
const MAX_LATE_DELIVERIES = 100;

/**
 * Finds the event to blame for a wrong outcome, such as two chosen values. It replays the run with
 * bugs turned off and disks intact, starting at earlier and earlier events, until a replay prevents
 * the outcome. Returns null if none does, or if the budget of replayed events runs out.
 * @param getStep returns an event of the run, up to the wrong outcome. Events are numbered from 1.
 */
export function findLapse(
  run: Run,
  getStep: (step: number) => RecordedStep,
  harm: Violation,
  budget = MAX_REPLAYED_EVENTS,
): Lapse | null {
  const { cluster, prelude } = run.scenario;
  const kernel = getClusterKernel(cluster);
  const unsafeBugs = getAvailableBugs({ ...cluster, clerks: 1 })
    .filter((bug) => bug.harm === 'safety')
    .map(({ id }) => id);
  // After a prelude, no startup is replayed. The servers started without bugs, and starting them
  // again would erase the log that the prelude has given them.
  const earliestStep = prelude ? 1 : 1 - cluster.peers;

  const isHarmless = ({ violations }: Snapshot): boolean =>
    !violations.some((one) => isSameHarm(one, harm));

  /** Returns the run's first snapshot as it was before this server started. */
  function undoStart(snapshot: Snapshot, node: Address): Snapshot {
    const { world } = kernel.step(snapshot.world, { type: 'crash', node, at: 0, storage: 'lost' });
    const wires = world.wires.filter(({ from }) => from !== node);
    return { ...snapshot, world: { ...world, wires } };
  }

  /**
   * Returns the event with this number. Numbers below 1 return stand-in events for the servers'
   * startups, with the last server's at 0.
   */
  function getStepOrStart(step: number): RecordedStep {
    if (step > 0) return getStep(step);
    const node = cluster.peers + step;
    const before = undoStart(run.initial, node);
    return { event: { type: 'restart', node, at: 0 }, before, starts: node };
  }

  /**
   * Replays these steps with `bugs` turned off, and returns the final snapshot. `change` can alter
   * each event.
   */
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

  /**
   * Delivers the messages in flight, and any that they cause, to see whether the wrong outcome
   * still occurs. Returns the resulting snapshot.
   */
  function settle(snapshot: Snapshot): Snapshot {
    let last = snapshot;
    for (let count = 0; count < MAX_LATE_DELIVERIES && isHarmless(last); count++) {
      const event = kernel.next({ ...last.world, delivery: 'auto', timers: [] });
      if (!event) break;
      last = run.step(last, event).state;
    }
    return last;
  }

  /**
   * Whether an event has a different result if `bugs` are turned off and the event is replaced by
   * `variant`.
   */
  function differs({ event, before }: RecordedStep, bugs: readonly string[], variant = event) {
    const { world } = before;
    const actual = kernel.step(world, event).world;
    const mended = kernel.step({ ...world, broken: listOtherBugs(world, bugs) }, variant).world;
    return !isJsonEqual({ ...actual, broken: [] }, { ...mended, broken: [] });
  }

  const losesDisk = (step: RecordedStep): boolean => differs(step, [], keepDisk(step.event));

  /**
   * Determines which of the suspected bugs caused the wrong outcome, by replaying the run once
   * without each of them. A bug is guilty if the outcome then does not occur. If no single bug is
   * needed, the guilty bugs are those that cause the outcome on their own.
   * @param lapseStep the number of the blamed event. A long run is replayed only in part, but
   *   always from this event or earlier.
   */
  function trySuspects(suspects: readonly string[], lapseStep: number): Guilt {
    const affordable = harm.step - Math.floor(budget / suspects.length);
    const first = Math.min(lapseStep, Math.max(affordable, earliestStep));
    const steps = range(first, harm.step + 1).map(getStepOrStart);
    const harmsWithout = (bugs: readonly string[]) => !isHarmless(replay(steps, bugs));
    const needed = suspects.filter((bug) => !harmsWithout([bug]));
    // A bug that only lets another bug do its harm sooner is not a cause.
    const lasting = needed.filter((bug) => isHarmless(settle(replay(steps, [bug]))));
    if (needed.length > 0 || harmsWithout(suspects))
      return { bugs: lasting.length > 0 ? lasting : needed, needed, isEachEnough: false };
    const enough = suspects.filter((bug) => harmsWithout(suspects.filter((one) => one !== bug)));
    return { bugs: enough, needed, isEachEnough: enough.length > 1 };
  }

  /**
   * Divides the guilty bugs into those that take effect in this event (`bugs`) and the others
   * (`furtherBugs`).
   */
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

  /**
   * Replays one event with `bugs` turned off. It clears the earlier violations first, so that the
   * checker reports every rule that the event breaks.
   */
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
      hasteningBugs: guilt.needed.filter((bug) => !guilt.bugs.includes(bug)),
      step: Math.max(step, 0),
      server: getActor(recorded),
      breaches,
      actual,
      correct,
      harm,
    };
  }

  /**
   * Searches backwards for the latest step from which a replay without the suspected bugs prevents
   * the wrong outcome. Returns that step and the suspected bugs that were enabled from then on, or
   * null if it finds none.
   */
  function search(isSuspect: (bug: string) => boolean) {
    const steps: RecordedStep[] = [];
    const suspects = new Set<string>();
    let eventsLeft = budget;
    for (let step = harm.step; step >= earliestStep && eventsLeft-- > 0; step--) {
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
    return toLapse(found.step, { bugs: found.suspects, needed: [], isEachEnough: false });
  const guilt = trySuspects(found.suspects, found.step);
  const ofGuilty = search((bug) => guilt.bugs.includes(bug));
  return ofGuilty && toLapse(ofGuilty.step, guilt);
}

/** The bugs that replays have shown to cause a wrong outcome. */
interface Guilt {
  readonly bugs: readonly string[];
  /** The bugs that the run's own events needed in order to lead to the outcome. */
  readonly needed: readonly string[];
  /**
   * Whether each of the bugs causes the wrong outcome on its own. If false, the outcome needs all
   * of them.
   */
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

/**
 * Translates an event from the world `own` to the world `other`, in which the same message has a
 * different id. If the message was never sent in `other`, the returned event is impossible there.
 */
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
