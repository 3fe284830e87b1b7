import type { Micros } from '../../sim/time';
import type { Branch, BranchStep } from '../branches/branch';
import type { CaptionTopic } from '../state';
import type { Milestone, MilestoneFinder } from './milestones';
import { createMilestoneFinder, fallTogether, hasPart, resumeMilestones } from './milestones';
import { findStopToPlay } from './rest';
import { getStep } from './visibleChanges';

/** Follows the milestones that autoplay passes, and keeps each from coming too soon after the last. */
export interface MilestonePacer {
  getLatest(): Milestone | null;
  /** @param shown what the caption describes so far. The latest milestone keeps the time it has left. */
  reset(shown: CaptionTopic): void;
  /** Must be called after each event. Returns whether it completes a milestone, or repeats one. */
  noteEvent(): ReturnType<MilestoneFinder>;
  /** Whether the latest milestone has had its time. */
  isRead(): boolean;
  /**
   * Counts a frame as reading time, and returns the virtual time that it may reach. Null if the run
   * must stand still, because the next milestone is due at this very instant.
   */
  spendFrame(now: Micros, elapsedMs: number): Micros | null;
}

/** @param getLingerMs how long a milestone's caption stays at least, in real time */
export function createMilestonePacer(
  getBranch: () => Branch,
  getLingerMs: () => number,
): MilestonePacer {
  let find = createMilestoneFinder();
  let steps: BranchStep[] = [];
  let latest: Milestone | null = null;
  let readMs = 0;
  /** When the next milestone is due. It is simulated when first needed. */
  let nextAt: Micros | null = null;
  const getLeftMs = (): number => (latest ? getLingerMs() - readMs : 0);

  function findNextTime(): Micros {
    const branch = getBranch();
    const stop = findStopToPlay(branch);
    if (!stop || (!stop.milestone && hasPart(latest, 'answered'))) return Number.POSITIVE_INFINITY;
    // An answer has no stop of its own before the run rests.
    const answeredAt = stop.step.after.facts.calls.at(-1)?.returnedAt ?? 0;
    return !stop.milestone && answeredAt > branch.snapshot.world.now
      ? answeredAt
      : stop.step.event.at;
  }

  return {
    getLatest: () => latest,
    reset(shown) {
      const resumed = resumeMilestones(getBranch());
      find = resumed.find;
      steps = [];
      nextAt = null;
      if (shown === latest) return;
      if (typeof shown === 'object') latest = shown;
      else latest = shown === 'event' ? resumed.current : null;
      // A milestone that the user has stepped to has been read.
      readMs =
        typeof shown === 'object' && !hasPart(shown, 'action') ? Number.POSITIVE_INFINITY : 0;
    },
    noteEvent() {
      const step = getStep(getBranch());
      const next = getBranch().upcoming();
      if (step) steps.push(step);
      if (step && next && fallTogether(step, next)) return null;
      const found = find(steps.splice(0));
      if (found && found !== 'repeat') {
        latest = found;
        readMs = 0;
        nextAt = null;
      }
      return found;
    },
    isRead: () => getLeftMs() <= 0,
    spendFrame(now, elapsedMs) {
      const share = elapsedMs / getLeftMs();
      readMs += elapsedMs;
      if (getLeftMs() <= 0) return Number.POSITIVE_INFINITY;
      nextAt ??= findNextTime();
      return nextAt <= now || share === 0 ? null : now + (nextAt - now) * share;
    },
  };
}
