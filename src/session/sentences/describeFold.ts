import { formatServers } from '../../paxos/ruleText';
import { formatAddress } from '../../sim/address';
import { getProtocolLabels } from '../snapshot/protocolLabels';
import type { Milestone } from '../stops/milestones';
import { describeLostSlot } from './describeLostSlot';

/** One sentence that stays true through a routine round or a long catch-up. Undefined for other milestones. */
export function describeFold({ parts: [main] }: Milestone): string | undefined {
  if (!main?.fold) return undefined;
  const { fold, step, slot } = main;
  const server = formatAddress(step.outcome.node ?? 0);
  const { position } = getProtocolLabels(step.after.protocol);
  if (fold.kind === 'round') return `${server} runs an ordinary round in ${position} ${slot}.`;
  const loss = describeLostSlot(step.after, step.outcome.node ?? 0);
  if (loss) return `${loss}.`;
  const [count, otherCount] = new Set(fold.lags.map(({ missing }) => missing.length));
  const slots = otherCount === undefined ? `${count} ${position}s` : `${position}s`;
  return fold.lags.length === 1
    ? `${server} catches up on the ${slots} that it missed.`
    : `${formatServers(fold.lags.map((lag) => lag.server))} catch up on the ${slots} that they missed.`;
}
