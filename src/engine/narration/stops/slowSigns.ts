import { getTimeoutRules } from '#protocols/registry/protocols';
import type { Address } from '#simulator/address';
import type { Micros } from '#simulator/time';
import { findEnvelope } from '#simulator/world';
import type { BranchStep } from '../../history/branch.ts';

/**
 * How many late heartbeats, pings or pongs are played after a server is slowed down. Two are enough
 * to show that the gap between them has not grown.
 */
const SHOWN_SIGNS = 2;

/**
 * Creates a function that reports whether a group of steps delivers one of the first heartbeats,
 * pings or pongs that a server has sent since it was slowed down. These messages change nothing,
 * but if playback ended before them, the user would not see the slowdown. The function must be
 * called with the groups in order.
 */
export function createSlownessFinder(): (group: readonly BranchStep[]) => boolean {
  let slowed: { readonly nodes: readonly Address[]; readonly at: Micros } | null = null;
  let signsLeft = 0;

  function isLateSign({ event, before }: BranchStep): boolean {
    if (!slowed || event.type !== 'deliver') return false;
    const sign = findEnvelope(before.world, event.wire);
    if (!sign || !slowed.nodes.includes(sign.from) || sign.sentAt <= slowed.at) return false;
    return getTimeoutRules(before.protocol).watchKinds.includes(sign.message.kind);
  }

  return (group) => {
    for (const { event } of group) {
      if (event.type === 'slow') [slowed, signsLeft] = [event, SHOWN_SIGNS];
      if (event.type === 'call' || event.type === 'speedUp') signsLeft = 0;
    }
    if (signsLeft === 0 || !group.some(isLateSign)) return false;
    signsLeft--;
    return true;
  };
}
