import { getServerState, type ObservedStep } from '../../api/world.ts';
import type { PaxosInstance } from '../index.ts';
import { getEventInstance } from './getEventInstance.ts';
import { getInstance } from './getInstance.ts';

/** The instances that a step may have changed at this peer. */
export function getTouchedInstances(step: ObservedStep, server: number): readonly number[] {
  const seq = getEventInstance(step);
  return seq === null ? getStartedInstances(step, server) : [seq];
}

/** The instances changed by the replica's own calls to Start in this step. */
function getStartedInstances({ before, after, outcome }: ObservedStep, server: number): number[] {
  const seqs = outcome.explanations.flatMap(({ rule, because: { seq } }) =>
    rule === 'proposer.start' && typeof seq === 'number' ? [seq] : [],
  );
  const [was, is] = [getServerState(before, server), getServerState(after, server)];
  return seqs.filter((seq) => getInstance(was, seq) !== getInstance(is, seq));
}

/** Whether the proposer's value or ballot differs between two states of an instance. */
export function changesProposer(
  was: PaxosInstance | undefined,
  is: PaxosInstance | undefined,
): boolean {
  if (!is || is.proposer === was?.proposer) return false;
  const { value, ballot } = is.proposer.context;
  return value !== was?.proposer.context.value || ballot !== was?.proposer.context.ballot;
}
