import { useClockEffect } from '../../page/hooks/useSession';
import type { Micros } from '../../sim/time';

/** Calls `draw` on every clock tick while mounted. */
export function ClockEffect({ draw }: { draw: (now: Micros) => void }) {
  useClockEffect(draw);
  return null;
}
