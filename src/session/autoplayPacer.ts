import { type Micros, msToMicros } from '../sim/time';
import type { Branch } from './branch';
import type { SessionState } from './state';
import { findNextChange, hasMessageInFlight, type UpcomingChange } from './visibleChanges';

/** The longest real time that a wait for a timer takes. */
const IDLE_STRETCH_MS = 600;
/** Slows down a message under the pointer, so that it can be clicked. */
const HOVER_SPEED_FACTOR = 0.15;

/** Sets the pace of autoplay: messages at the chosen speed, waits quickly, and a stop when idle. */
export interface AutoplayPacer {
  /** Must be called when the run has changed other than by playing on. */
  reset(): void;
  /** The virtual time to advance to after `elapsedMs` of real time. */
  getTarget(now: Micros, elapsedMs: number): Micros;
  isIdle(): boolean;
}

export function createAutoplayPacer(
  getBranch: () => Branch,
  getState: () => Pick<SessionState, 'speed' | 'hover'>,
): AutoplayPacer {
  let plan: { branch: Branch; from: Micros; change: UpcomingChange | null } | null = null;

  function getPlan() {
    const branch = getBranch();
    if (plan?.branch !== branch || (plan.change && plan.change.eventIndex <= branch.eventIndex))
      plan = { branch, from: branch.snapshot.world.now, change: findNextChange(branch) };
    return plan;
  }

  return {
    reset() {
      plan = null;
    },
    getTarget(now, elapsedMs) {
      const { branch, from, change } = getPlan();
      const { world } = branch.snapshot;
      const { speed, hover } = getState();
      const isHovered = hover?.kind === 'message' && world.wires.some(({ id }) => id === hover.id);
      const target = now + msToMicros(elapsedMs * speed * (isHovered ? HOVER_SPEED_FACTOR : 1));
      if (!change || isHovered || hasMessageInFlight(world)) return target;
      const skipped = now + ((change.startsAt - from) * elapsedMs) / IDLE_STRETCH_MS;
      return Math.max(target, Math.min(skipped, change.startsAt));
    },
    isIdle: () => getPlan().change === null && !hasMessageInFlight(getBranch().snapshot.world),
  };
}
