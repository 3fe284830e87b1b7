import { formatServers } from '../../paxos/ruleText';
import { formatAddress } from '../../sim/address';
import type { CatchUp } from '../facts/catchUps';
import type { Lag } from '../snapshot/missingSlots';
import { getProtocolLabels } from '../snapshot/protocolLabels';
import type { Milestone } from '../stops/milestones';
import { describeLostSlot } from './describeLostSlot';

/** One sentence that stays true through a routine round or a long catch-up. Undefined for other milestones. */
export function describeFold(
  { parts: [main] }: Milestone,
  catchUps: readonly CatchUp[],
): string | undefined {
  if (!main?.fold) return undefined;
  const { fold, step, slot } = main;
  const server = formatAddress(step.outcome.node ?? 0);
  const { position } = getProtocolLabels(step.after.protocol);
  if (fold.kind === 'round') return `${server} runs an ordinary round in ${position} ${slot}.`;
  const loss = describeLostSlot(step.after, step.outcome.node ?? 0);
  if (loss) return `${loss}.`;
  const [count, otherCount] = new Set(fold.lags.map((lag) => countMissed(lag, catchUps)));
  const slots = otherCount === undefined ? `${count} ${position}s` : `${position}s`;
  return fold.lags.length === 1
    ? `${server} catches up on the ${slots} that it missed.`
    : `${formatServers(fold.lags.map((lag) => lag.server))} catch up on the ${slots} that they missed.`;
}

/** A server has not missed a slot that was decided after its return, although it may not know that one yet. */
function countMissed({ server, missing }: Lag, catchUps: readonly CatchUp[]): number {
  const own = catchUps.find(
    (one) => one.server === server && one.missed.includes(missing[0] ?? -1),
  );
  return (own?.missed ?? missing).length;
}
