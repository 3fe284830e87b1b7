import { getMessageCategory } from '../../cluster/messages';
import { getProtocol } from '../../protocols/registry';
import type { BranchStep } from '../branches/branch';
import { getHighestMin, getLogProgress } from '../queries/logMarkers';
import { findCarriedDone } from '../queries/minStanding';
import type { Forgetting, MovingDone } from './facts';

/** Whether a move of Min to this slot is the run's first, or frees the slots that a hold-up has kept. */
export function isNotableForgetting({ before }: BranchStep, min: number): boolean {
  const earlier = getHighestMin(before);
  return earlier === getProtocol(before.protocol).first || min > earlier + 1;
}

/** @param steps in each of them, a server has moved its Min to this slot */
export function findForgetting(steps: readonly BranchStep[], min: number): Forgetting {
  const step = steps[0] as BranchStep;
  const servers = [...new Set(steps.map(({ outcome }) => outcome.node ?? 0))];
  const { hasLeader } = getProtocol(step.before.protocol);
  // With a bug, a server may forget for another reason.
  const hasBug = (step.before.world.broken ?? []).length > 0;
  const hasCause = !hasLeader && !hasBug && isNotableForgetting(step, min);
  return {
    kind: 'forgetting',
    servers: servers.toSorted((a, b) => a - b),
    from: getLogProgress(step.before, step.outcome.node ?? 0).firstKept,
    min,
    cause: hasCause ? findMovingDone(step, min) : null,
  };
}

function findMovingDone({ outcome, before, after }: BranchStep, min: number): MovingDone {
  const server = outcome.node ?? 0;
  const wire = outcome.ended?.wire;
  const carried = wire && findCarriedDone(wire.message, min);
  const wasLastToFinish = (getLogProgress(before, server).done ?? -1) < min - 1;
  if (!carried || wasLastToFinish)
    return { done: getLogProgress(after, server).done ?? -1, carrier: null };
  const { done, isRelayed } = carried;
  const category = getMessageCategory(wire.message);
  return { done, carrier: { from: wire.from, category, isRelayed } };
}
