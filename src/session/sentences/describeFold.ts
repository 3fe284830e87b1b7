import { formatAddress } from '../../sim/address';
import { getProtocolLabels } from '../snapshot/protocolLabels';
import type { Milestone } from '../stops/milestones';

/** One sentence that stays true through a routine round or a long catch-up. Undefined for other milestones. */
export function describeFold({ parts: [main] }: Milestone): string | undefined {
  if (!main?.fold) return undefined;
  const { fold, step, slot } = main;
  const server = formatAddress(step.outcome.node ?? 0);
  const { position } = getProtocolLabels(step.after.protocol);
  return fold.kind === 'round'
    ? `${server} runs an ordinary round in ${position} ${slot}.`
    : `${server} catches up on the ${fold.count} ${position}s that it missed.`;
}
