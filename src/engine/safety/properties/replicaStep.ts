import type { PropertyInfo, SafetyProperty } from '#protocols/api/properties/property';
import { checksFromStepView, type StepChecks } from '#protocols/api/properties/stepChecks';
import type { AppliedKvState } from '#protocols/api/protocol';
import { getServerState, type ObservedStep, type ServerState } from '#protocols/api/world';
import { getKvState } from '#protocols/registry/serverQueries';
import { compareBallots } from '#protocols/shared/ballot';
import type { Value } from '#protocols/shared/value';
import { getSlotFacts, type HistoryVariables } from '../recordFacts.ts';

/** One step at a server that runs the key/value service. */
export interface ReplicaStep {
  readonly server: number;
  readonly peer: ServerState;
  readonly is: AppliedKvState;
  /**
   * The replica's key/value state before the step. It is null if the server starts in this step.
   */
  readonly previous: AppliedKvState | null;
  readonly step: ObservedStep;
  /** The history variables after the step. */
  readonly facts: HistoryVariables;
}

/** Defines a property of the replica that took the step. */
export function replicaProperty(
  info: Omit<PropertyInfo, 'scope' | 'of' | 'needsClerks'>,
  rules: StepChecks<ReplicaStep>,
): SafetyProperty {
  return {
    ...info,
    needsClerks: true,
    scope: 'server',
    of: 'server',
    ...createChecks(rules),
  };
}

const createChecks = checksFromStepView(createReplicaStep);

function createReplicaStep(step: ObservedStep, facts: HistoryVariables): ReplicaStep | null {
  const server = step.outcome.node;
  const peer = server === null ? null : getServerState(step.after, server);
  const is = getKvState(peer);
  if (!peer || !is || server === null) return null;
  const previous = getKvState(getServerState(step.before, server));
  return { server, peer, is, previous, step, facts };
}

/**
 * Returns the chosen values of the slots after `was`, up to and including `is`. A slot in which
 * nothing is chosen gives null.
 */
export function getChosenValuesBetween(
  was: number,
  is: number,
  facts: HistoryVariables,
): (Value | null)[] {
  return Array.from({ length: Math.max(0, is - was) }, (_, i) => {
    return getChosenValue(facts, was + 1 + i);
  });
}

/**
 * Returns the value chosen in a slot, or null if there is none. If several values were chosen, it
 * returns the one with the lowest ballot, regardless of which was chosen first.
 */
function getChosenValue(facts: HistoryVariables, slot: number): Value | null {
  const { chosen } = getSlotFacts(facts, slot);
  let [lowest] = chosen;
  for (const choice of chosen)
    if (compareBallots(choice.ballot, lowest?.ballot ?? null) < 0) lowest = choice;
  return lowest?.value ?? null;
}

/** The chosen values of the slots applied in this step. */
export function getAppliedValues({ previous, is, facts }: ReplicaStep): (Value | null)[] {
  return getChosenValuesBetween(previous?.applied ?? is.applied, is.applied, facts);
}

export const changesAppliedSlot = ({ is, previous }: ReplicaStep) =>
  is.applied !== previous?.applied;

/**
 * Whether the replica sends a client a reply that should come from the log in this step. Reads
 * under a lease are excluded, and only the linearizability check covers them.
 */
export const repliesFromLog = ({ step: { outcome } }: ReplicaStep) =>
  outcome.posted.some(({ wire: envelope }) => envelope.message.kind === 'reply') &&
  !outcome.explanations.some(({ rule }) => rule === 'replica.readLocally');
