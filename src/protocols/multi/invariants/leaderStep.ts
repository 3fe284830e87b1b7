import type { HistoryVariables } from '../../api/historyVariables.ts';
import type { PropertyInfo, SafetyProperty } from '../../api/properties/property.ts';
import { getServerDataBefore } from '../../api/properties/serverDataBefore.ts';
import { checksFromStepView, type StepChecks } from '../../api/properties/stepChecks.ts';
import { getServerState, type ObservedStep } from '../../api/world.ts';
import type { KvMessage } from '../../shared/kv/index.ts';
import { getChangedProposalSlots, getChangedSlots } from '../adapter/getChangedSlots.ts';
import type { MultiServerState } from '../adapter/types.ts';
import type { MultiMessage } from '../messages.ts';
import type { MultiRecords } from '../slots.ts';

/** One step at one Multi-Paxos server. */
export interface LeaderStep {
  readonly server: number;
  readonly is: MultiServerState;
  /** The server's state before the step, or null if the server starts in this step. */
  readonly previous: MultiServerState | null;
  /** The state before the step, from memory or disk; null if there was none. */
  readonly kept: MultiRecords | null;
  /** Slots whose vote or decision changed, ascending. */
  readonly changed: readonly number[];
  /** Slots whose leader proposal or vote count changed, ascending. */
  readonly proposalSlots: readonly number[];
  readonly step: ObservedStep;
  /** The history variables after the step. */
  readonly facts: HistoryVariables;
}

function createLeaderStep(step: ObservedStep, facts: HistoryVariables): LeaderStep | null {
  const server = step.outcome.node;
  if (server === null) return null;
  const is = getServerState(step.after, server) as MultiServerState | null;
  const was = getServerState(step.before, server) as MultiServerState | null;
  if (!is) return null;
  const kept = getServerDataBefore(step, server) as MultiRecords | null;
  const changed = getChangedSlots(kept, is);
  const proposalSlots = getChangedProposalSlots(step, server);
  return { server, is, previous: was, kept, changed, proposalSlots, step, facts };
}

export const createLeaderChecks = checksFromStepView(createLeaderStep);

/** Defines a property of the server that took the step. */
export function leaderServerProperty(
  info: Omit<PropertyInfo, 'scope' | 'of'> & Partial<Pick<PropertyInfo, 'scope'>>,
  rules: StepChecks<LeaderStep>,
): SafetyProperty {
  return { scope: 'server', ...info, of: 'server', ...createLeaderChecks(rules) };
}

export function sendsMessageOfKind({ step }: LeaderStep, kinds: readonly string[]): boolean {
  return step.outcome.posted.some(({ wire: envelope }) => kinds.includes(envelope.message.kind));
}

export type SentMessage = MultiMessage | KvMessage;

export function getSentMessages({ outcome }: ObservedStep): readonly SentMessage[] {
  return outcome.posted.map(({ wire }) => wire.message as SentMessage);
}
