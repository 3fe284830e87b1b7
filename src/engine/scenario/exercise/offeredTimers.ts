import { formatAddress } from '#simulator/address';
import { getNode, type PendingTimer } from '#simulator/world';
import { conditionHolds } from '../evaluateCondition.ts';
import type { Challenge } from '../format/index.ts';
import type { Snapshot } from '../run.ts';

export interface OfferedTimer extends PendingTimer {
  /** The author's words for firing it. */
  readonly label?: string;
}

/** The timers that have a button now. An attempt may fire the others too, in the sandbox. */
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
