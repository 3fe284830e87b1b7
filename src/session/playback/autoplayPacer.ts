import { type Micros, msToMicros } from '../../sim/time';
import type { Branch } from '../branches/branch';
import type { Milestone } from '../narration/milestones';
import { SANDBOX_SPEED } from '../sandbox/newRun';
import type { SessionState } from '../state';
import { createMilestonePacer } from './milestonePacer';
import {
  findNextChange,
  hasBusyClient,
  hasMessageInFlight,
  isCrashed,
  type UpcomingChange,
} from './visibleChanges';

/** The longest real time that a wait for a timer takes. */
const IDLE_STRETCH_MS = 600;
/** Slows down a message under the pointer, so that it can be clicked. */
const HOVER_SPEED_FACTOR = 0.15;
/** Slows down all messages while the pointer moves among them, and for this long afterwards. */
const AIMING = { speedFactor: 0.3, ms: 500 };
/** How long a script's caption is shown before the run goes on. */
const READING_MS_PER_CHARACTER = 28;

/** Sets the pace of autoplay: messages at the chosen speed, waits quickly, and a stop when idle. */
export interface AutoplayPacer {
  /**
   * Must be called when the run has changed other than by playing on.
   * @param showsCollection whether to go on through garbage collection, instead of resting before it
   */
  reset(showsCollection?: boolean): void;
  setLingering(isWanted: boolean): void;
  noteAiming(): void;
  /** The virtual time to advance to after `elapsedMs` of real time; null to stand still. */
  getTarget(now: Micros, elapsedMs: number): Micros | null;
  /** Must be called after each event. Returns whether the frame must end with it. */
  noteEvent(): boolean;
  /** What the caption describes; null for the latest change. */
  getMilestone(): Milestone | null;
  /** Whether the cluster is idle and the caption may give way to the outcome. */
  isOver(): boolean;
  isIdle(): boolean;
  /** Whether the run follows a script whose captions explain it, including its violations. */
  isNarrating(): boolean;
}

export function createAutoplayPacer(
  getBranch: () => Branch,
  getState: () => Pick<SessionState, 'speed' | 'hover' | 'lesson' | 'captionTopic'>,
): AutoplayPacer {
  let plan: { branch: Branch; from: Micros; change: UpcomingChange | null } | null = null;
  let reading: { slide: number; leftMs: number } | null = null;
  let isCollecting = false;
  let isLingeringWanted = false;
  let aimingMs = 0;
  const milestones = createMilestonePacer(getBranch);

  function isNarrating(): boolean {
    const { slides, leftAtSlide } = getState().lesson;
    return slides > 0 && leftAtSlide === null;
  }

  function getPlan() {
    const branch = getBranch();
    if (plan?.branch !== branch || (plan.change && plan.change.eventIndex <= branch.eventIndex))
      plan = {
        branch,
        from: branch.snapshot.world.now,
        change: findNextChange(branch, !isCollecting),
      };
    return plan;
  }

  const lingers = (): boolean =>
    isLingeringWanted && getState().speed <= SANDBOX_SPEED && !isNarrating();

  /** True until a script's caption that has just appeared, other than the last, has had time to be read. */
  function waitForReader(elapsedMs: number): boolean {
    const { slide, slides, text, isAtSlideStart } = getState().lesson;
    if (!isNarrating() || !isAtSlideStart || slide === slides - 1) return false;
    if (reading?.slide !== slide)
      reading = { slide, leftMs: (text?.length ?? 0) * READING_MS_PER_CHARACTER };
    reading.leftMs -= elapsedMs;
    return reading.leftMs > 0;
  }

  function getFullSpeedTarget(now: Micros, elapsedMs: number): Micros {
    const { branch, from, change } = getPlan();
    const { world } = branch.snapshot;
    const { speed, hover } = getState();
    const isHovered = hover?.kind === 'message' && world.wires.some(({ id }) => id === hover.id);
    const target = now + msToMicros(elapsedMs * speed * (isHovered ? HOVER_SPEED_FACTOR : 1));
    if (!change || isHovered || hasMessageInFlight(world, (to) => !isCrashed(world, to)))
      return target;
    const skipped = now + ((change.startsAt - from) * elapsedMs) / IDLE_STRETCH_MS;
    return Math.max(target, Math.min(skipped, change.startsAt));
  }

  function isIdle(): boolean {
    const { world } = getBranch().snapshot;
    // With manual delivery, a message that the script leaves in flight never arrives.
    return (world.delivery === 'manual' || !hasMessageInFlight(world)) && getPlan().change === null;
  }

  /** The outcome need not wait for an answer's caption that has not been drawn yet, or that it will repeat. */
  function mayFollowAnswer(): boolean {
    const { eventIndex, trace, snapshot } = getBranch();
    const latest = milestones.getLatest();
    const isPlain = trace.actions.length === 0 && snapshot.world.clerks.length === 1;
    return latest?.kind === 'answered' && (latest.eventIndex === eventIndex || isPlain);
  }

  /** Spares a busy run from looking ahead after every event. */
  function hasWorkLeft(): boolean {
    const { isScriptOver, eventIndex, snapshot } = getBranch();
    return !isScriptOver(eventIndex, snapshot) || hasBusyClient(snapshot.world);
  }

  return {
    reset(showsCollection = false) {
      [plan, reading, isCollecting, aimingMs] = [null, null, showsCollection, 0];
      milestones.reset(getState().captionTopic);
    },
    setLingering(isWanted) {
      isLingeringWanted = isWanted;
    },
    noteAiming() {
      aimingMs = AIMING.ms;
    },
    isNarrating,
    getTarget(now, frameMs) {
      const elapsedMs = aimingMs > 0 ? frameMs * AIMING.speedFactor : frameMs;
      aimingMs -= frameMs;
      if (waitForReader(elapsedMs)) return null;
      const limit = lingers() ? milestones.spendFrame(now, elapsedMs) : Number.POSITIVE_INFINITY;
      return limit === null || isIdle()
        ? null
        : Math.min(limit, getFullSpeedTarget(now, elapsedMs));
    },
    noteEvent: () => (milestones.noteEvent() && lingers()) || (!hasWorkLeft() && isIdle()),
    getMilestone: () => (isCollecting ? null : milestones.getLatest()),
    isOver: () => isIdle() && (!lingers() || milestones.isRead() || mayFollowAnswer()),
    isIdle,
  };
}
