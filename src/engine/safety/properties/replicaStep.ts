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
  /** Null when the server starts. */
  readonly previous: AppliedKvState | null;
  readonly step: ObservedStep;
  /** After the step. */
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
 * The chosen values after the first slot given, through the second; null where nothing is chosen.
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

/** If several values were chosen, returns that of the lowest ballot, regardless of timing. */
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

/** Excludes lease reads, which only the linearizability check covers. */
export const repliesFromLog = ({ step: { outcome } }: ReplicaStep) =>
  outcome.posted.some(({ wire: envelope }) => envelope.message.kind === 'reply') &&
  !outcome.explanations.some(({ rule }) => rule === 'replica.readLocally');
