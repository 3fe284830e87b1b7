import { isJsonEqual } from '#lib/json';
import type { ClusterWorld } from '#protocols/api/world';
import type { ClusterKernel } from '#protocols/registry/kernels';
import { type ClusterReaction, createNodeSimulator, type NodeSimulator } from './nodeSimulator.ts';

/**
 * A node simulator that notices whether the enabled bugs ever behave differently from the correct
 * protocol.
 */
export interface BugEffectTracker extends NodeSimulator {
  /**
   * Whether bugs are enabled, but every step so far has had the same result as in the correct
   * protocol.
   */
  readonly bugsHadNoEffect: boolean;
}

/**
 * Creates a simulator that runs each step both with and without the enabled bugs, until the two
 * results first differ. Both versions start from `present`, which includes any earlier effects of
 * the bugs.
 */
export function createBugEffectTracker(
  kernel: ClusterKernel,
  present: ClusterWorld,
): BugEffectTracker {
  const { broken = [], ...world } = present;
  const actual = createNodeSimulator(kernel, present);
  const correct = createNodeSimulator(kernel, world);
  let bugsHadNoEffect = broken.length > 0;

  function compared(answer: ClusterReaction, asked: () => ClusterReaction): ClusterReaction {
    if (bugsHadNoEffect) bugsHadNoEffect = isSame(answer, asked());
    return answer;
  }

  return {
    ...actual,
    receive: (...asked) => compared(actual.receive(...asked), () => correct.receive(...asked)),
    act: (...asked) => compared(actual.act(...asked), () => correct.act(...asked)),
    get bugsHadNoEffect() {
      return bugsHadNoEffect;
    },
  };
}

const isSame = (a: ClusterReaction, b: ClusterReaction): boolean =>
  isJsonEqual([a.node, a.sent] as never, [b.node, b.sent] as never);
