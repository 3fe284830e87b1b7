import type { Micros } from '../../sim/time';
import type { Branch } from '../branches/branch';
import { getMilestone, type Milestone } from '../narration/milestones';
import type { CaptionTopic } from '../state';
import { getCurrentStep, getUpcomingSteps } from './visibleChanges';

/** How long a milestone's caption stays at least, in real time. */
const LINGER_MS = 1500;

/** Follows the milestones that autoplay passes, and keeps each from coming too soon after the last. */
export interface MilestonePacer {
  getLatest(): Milestone | null;
  /** @param shown what the caption describes so far. The latest milestone keeps the time it has left. */
  reset(shown: CaptionTopic): void;
  /** Must be called after each event. Returns whether it is a milestone. */
  noteEvent(): boolean;
  /** Whether the latest milestone has had its time. */
  isRead(): boolean;
  /**
   * Counts a frame as reading time, and returns the virtual time that it may reach. Null if the run
   * must stand still, because the next milestone is due at this very instant.
   */
  spendFrame(now: Micros, elapsedMs: number): Micros | null;
}

export function createMilestonePacer(getBranch: () => Branch): MilestonePacer {
  let latest: Milestone | null = null;
  let leftMs = 0;
  /** When the next milestone is due. It is simulated when first needed. */
  let nextAt: Micros | null = null;

  function noteEvent(): boolean {
    const step = getCurrentStep(getBranch());
    const milestone = step && getMilestone(step, latest);
    if (milestone) [latest, leftMs, nextAt] = [milestone, LINGER_MS, null];
    return milestone !== null;
  }

  function findNextTime(): Micros {
    for (const step of getUpcomingSteps(getBranch()))
      if (getMilestone(step, latest)) return step.event.at;
    return Number.POSITIVE_INFINITY;
  }

  return {
    getLatest: () => latest,
    reset(shown) {
      if (shown === latest) return;
      [latest, leftMs] = [null, 0];
      if (shown === 'event') noteEvent();
    },
    noteEvent,
    isRead: () => leftMs <= 0,
    spendFrame(now, elapsedMs) {
      const share = elapsedMs / leftMs;
      leftMs -= elapsedMs;
      if (leftMs <= 0) return Number.POSITIVE_INFINITY;
      nextAt ??= findNextTime();
      return nextAt <= now || share === 0 ? null : now + (nextAt - now) * share;
    },
  };
}
