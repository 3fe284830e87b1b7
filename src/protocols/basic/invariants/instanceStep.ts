import type { Address } from '#simulator/address';
import { getSlotFacts, type HistoryVariables, type SlotFacts } from '../../api/historyVariables.ts';
import type { PropertyInfo, SafetyProperty } from '../../api/properties/property.ts';
import {
  cacheLatestView,
  checksFromSlotViews,
  type StepChecks,
} from '../../api/properties/stepChecks.ts';
import { getServerState, type ObservedStep } from '../../api/world.ts';
import { isSameVote, type Vote } from '../../shared/vote.ts';
import { getInstance } from '../adapter/getInstance.ts';
import { changesProposer, getTouchedInstances } from '../adapter/instanceChanges.ts';
import type { PaxosInstance } from '../index.ts';

/**
 * One step's effect on one instance at one peer, together with the instance's history variables.
 */
export interface InstanceStep {
  readonly seq: number;
  readonly server: Address;
  readonly known: SlotFacts;
  readonly rolesBefore: PaxosInstance | undefined;
  readonly roles: PaxosInstance | undefined;
  readonly step: ObservedStep;
  /** The acceptor's vote after the step. */
  readonly vote: Vote | null;
  /** Whether the acceptor cast `vote` in this step. */
  readonly voted: boolean;
  /** Whether the proposer's value or ballot changed in this step. */
  readonly proposed: boolean;
}

function createInstanceSteps(step: ObservedStep, facts: HistoryVariables): readonly InstanceStep[] {
  const server = step.outcome.node;
  if (server === null) return [];
  const [before, after] = [getServerState(step.before, server), getServerState(step.after, server)];
  return getTouchedInstances(step, server).map((seq) => {
    const [rolesBefore, roles] = [getInstance(before, seq), getInstance(after, seq)];
    const vote = roles?.acceptor.context.vote ?? null;
    const voted = vote !== null && !isSameVote(vote, rolesBefore?.acceptor.context.vote ?? null);
    const proposed = changesProposer(rolesBefore, roles);
    const known = getSlotFacts(facts, seq);
    return { seq, server, known, rolesBefore, roles, step, vote, voted, proposed };
  });
}

const createChecks = checksFromSlotViews(cacheLatestView(createInstanceSteps));

/** Defines a property that is checked for each instance a step touches. */
export function instanceProperty(
  info: Omit<PropertyInfo, 'scope' | 'of'>,
  checks: StepChecks<InstanceStep>,
): SafetyProperty {
  return { ...info, scope: 'server', of: 'server', ...createChecks(checks) };
}
