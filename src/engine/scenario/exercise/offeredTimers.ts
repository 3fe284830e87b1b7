import { formatAddress } from '#simulator/address';
import { getNode, type PendingTimer } from '#simulator/world';
import { conditionHolds } from '../evaluateCondition.ts';
import type { Challenge } from '../format/index.ts';
import type { Snapshot } from '../run.ts';

export interface OfferedTimer extends PendingTimer {
  /** The label that the exercise's author gave to the button that fires this timer. */
  readonly label?: string;
}

/**
 * Returns the pending timers for which the exercise currently shows a button. A student can still
 * fire the other timers in the sandbox, and that counts as a valid attempt.
 */
export function getOfferedTimers({ allow, timers }: Challenge, snapshot: Snapshot): OfferedTimer[] {
  const { world } = snapshot;
  const pending = world.timers.filter(
    ({ node }) => allow.includes('fire') && getNode(world, node).status === 'up',
  );
  if (!timers) return pending;
  return pending.flatMap((one) => {
    const offer = timers.find(
      ({ peer, timer, when }) =>
        peer === formatAddress(one.node) &&
        `${one.name} `.startsWith(`${timer} `) &&
        (!when || conditionHolds(when, { ...snapshot, sentCount: () => 0 })),
    );
    return offer ? [{ ...one, label: offer.label }] : [];
  });
}
