import { getChangedProposalSlots, getTouchedSlots } from '../../cluster/serverQueries';
import {
  getServerState,
  type MultiServerData,
  type MultiServerState,
  type ObservedStep,
} from '../../cluster/world';
import { getChangedSlots } from '../../protocols/multi/adapter/getChangedSlots';
import type { GhostFacts } from '../recordFacts';
import { keptBefore } from './keptBefore';
import type { PropertyInfo, SafetyProperty } from './property';
import { checksFromStepView, type StepChecks } from './stepChecks';

/** One step at one Multi-Paxos server. */
export interface LeaderStep {
  readonly server: number;
  readonly is: MultiServerState;
  /** Null when the server starts. */
  readonly previous: MultiServerState | null;
  /** The state before the step, from memory or disk; null if there was none. */
  readonly kept: MultiServerData | null;
  /** Slots whose vote or decision changed, ascending. */
  readonly changed: readonly number[];
  /** Slots whose leader proposal or vote count changed, ascending. */
  readonly proposalSlots: readonly number[];
  readonly step: ObservedStep;
  /** After the step. */
  readonly facts: GhostFacts;
}

function createLeaderStep(step: ObservedStep, facts: GhostFacts): LeaderStep | null {
  const server = step.outcome.node;
  if (server === null) return null;
  const is = getServerState(step.after, server) as MultiServerState | null;
  const was = getServerState(step.before, server) as MultiServerState | null;
  if (!is) return null;
  const kept = keptBefore(step, server) as MultiServerData | null;
  const changed = 'learner' in is ? getChangedSlots(kept, is) : getTouchedSlots(step, server);
  const asks = getChangedProposalSlots(step, server);
  return { server, is, previous: was, kept, changed, proposalSlots: asks, step, facts };
}

const createChecks = checksFromStepView(createLeaderStep);

/**
 * Defines a property of the Multi-Paxos server that took the step. It also works for PMMC if it
 * reads only slots and facts.
 */
export function leaderServerProperty(
  info: Omit<PropertyInfo, 'protocols' | 'scope' | 'of'> &
    Partial<Pick<PropertyInfo, 'scope' | 'protocols'>>,
  rules: StepChecks<LeaderStep>,
): SafetyProperty {
  return { scope: 'server', protocols: ['multi'], ...info, of: 'server', ...createChecks(rules) };
}

export function sendsMessageOfKind({ step }: LeaderStep, kinds: readonly string[]): boolean {
  return step.outcome.posted.some(({ wire: envelope }) => kinds.includes(envelope.message.kind));
}
