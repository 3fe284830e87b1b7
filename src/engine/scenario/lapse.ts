/*
 * Finds the cause of a harm by experiment. The violations cannot tell it, because the checker keeps
 * only the first breach of each rule, which may have been harmless.
 */

import { isJsonEqual } from '#lib/json';
import type { Violation } from '#protocols/api/properties/property';
import type { ClusterEvent, ClusterWorld } from '#protocols/api/world';
import { getClusterKernel } from '#protocols/registry/kernels';
import { CLUSTER_MESSAGE_TRAITS } from '#protocols/registry/messages';
import type { Address } from '#simulator/address';
import { ImpossibleEvent } from '#simulator/events';
import { findEnvelope } from '#simulator/world';
import { getAvailableBugs } from './bugCatalogue';
import type { EventStep, Run, Snapshot } from './run';

/** The last event from which on correct servers, given the same events, would have averted a harm. */
export interface Lapse {
  readonly step: number;
  readonly server: Address;
  /** The bugs that changed this event. Empty if it lost a disk instead. */
  readonly bugs: readonly string[];
  /** The rules that this event breaks, also if the checker has kept only their earlier breaches. */
  readonly breaches: readonly Violation[];
  readonly harm: Violation;
}

type RecordedStep = Pick<EventStep, 'event' | 'before'>;

/** About a second's work. It counts events and not time, so that every machine names the same cause. */
const MAX_REPLAYED_EVENTS = 3000;

/**
 * Null if no event is a lapse, as when a bug acts while the servers start, or if none is found within the budget.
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
  let eventsLeft = budget;

  /** Whether the harm stays away when these steps are taken again without the bugs and with all disks. */
  function isAverted(steps: readonly RecordedStep[], bugs: readonly string[]): boolean {
    let snapshot = (steps[0] as RecordedStep).before;
    for (const { event, before } of steps) {
      const broken = listOtherBugs(before.world, bugs);
      const start: Snapshot = { ...snapshot, world: { ...snapshot.world, broken } };
      try {
        snapshot = run.step(start, keepDisk(redirect(event, before.world, start.world))).state;
      } catch (error) {
        // Correct servers have not sent this message or set this timer.
        if (!(error instanceof ImpossibleEvent)) throw error;
      }
    }
    return !snapshot.violations.some((one) => isSameHarm(one, harm));
  }

  /** Whether an event has another result without the bugs, or as `variant`. */
  function differs({ event, before }: RecordedStep, bugs: readonly string[], variant = event) {
    const { world } = before;
    const actual = kernel.step(world, event).world;
    const mended = kernel.step({ ...world, broken: listOtherBugs(world, bugs) }, variant).world;
    return !isJsonEqual({ ...actual, broken: [] }, { ...mended, broken: [] });
  }

  function search(isSuspect: (bug: string) => boolean): Lapse | null {
    const steps: RecordedStep[] = [];
    const suspects = new Set<string>();
    for (let step = harm.step; step > 0 && eventsLeft-- > 0; step--) {
      const recorded = getStep(step);
      steps.unshift(recorded);
      const enabled = (recorded.before.world.broken ?? []).filter(isSuspect);
      for (const bug of enabled) suspects.add(bug);
      const withDisk = keepDisk(recorded.event);
      if (!differs(recorded, enabled, withDisk)) continue;
      eventsLeft -= steps.length;
      if (eventsLeft < 0 || !isAverted(steps, [...suspects])) continue;
      const acting = enabled.filter((bug) => differs(recorded, [bug]));
      // Two bugs with the same effect hide each other.
      const bugs = differs(recorded, [], withDisk) ? [] : acting.length > 0 ? acting : enabled;
      const { violations } = run.step({ ...recorded.before, violations: [] }, recorded.event).state;
      const breaches = violations.filter(({ kind }) => kind === 'rule');
      return { step, server: getActor(recorded), bugs, breaches, harm };
    }
    return null;
  }

  // Harmless bugs stay on at first. The recorded events may deliver a message that only such a bug
  // has sent, and the bug would be blamed because the replay has to skip them.
  const lapse = search((bug) => unsafeBugs.includes(bug));
  const last = getStep(harm.step).before.world.broken ?? [];
  const hasOnlyHarmlessBugs = last.length > 0 && !last.some((bug) => unsafeBugs.includes(bug));
  return lapse ?? (hasOnlyHarmlessBugs ? search(() => true) : null);
}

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
  const twins = [...other.wires, ...other.held].filter(
    ({ from, to, message }) =>
      from === old.from && to === old.to && identityOf(message) === identityOf(old.message),
  );
  const equals = twins.filter(({ message }) => isJsonEqual(message, old.message));
  const twin = equals.find(({ copy }) => copy === old.copy) ?? equals[0] ?? twins[0];
  return { ...event, wire: twin?.id ?? 0 };
}
