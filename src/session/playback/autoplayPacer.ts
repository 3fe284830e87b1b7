import { type Micros, msToMicros } from '../../sim/time';
import type { Branch } from '../branches/branch';
import { SANDBOX_SPEED } from '../sandbox/newRun';
import type { SessionState } from '../state';
import { createMilestonePacer } from './milestonePacer';
import type { Milestone } from './milestones';
import { hasPart } from './milestones';
import { findNextStop } from './stops';
import {
  findNextChange,
  hasBusyClient,
  hasMessageInFlight,
  isRunning,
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
   * @param goesOn whether to go on through garbage collection and futile retries, instead of resting before them
   */
  reset(goesOn?: boolean): void;
  setLingering(ms: number): void;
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
  let isGoingOn = false;
  /** The event of a stop that is known to lie ahead, and whether the retries have turned out futile instead. */
  let retries = { leadTo: 0, areFutile: false };
  let lingerMs = 0;
  let aimingMs = 0;
  const milestones = createMilestonePacer(getBranch, () => lingerMs);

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
        change: findNextChange(branch, !isGoingOn),
      };
    return plan;
  }

  const lingers = (): boolean =>
    lingerMs > 0 && getState().speed <= SANDBOX_SPEED && !isNarrating();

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
    if (!change || isHovered || hasMessageInFlight(world, (to) => isRunning(world, to)))
      return target;
    const skipped = now + ((change.startsAt - from) * elapsedMs) / IDLE_STRETCH_MS;
    return Math.max(target, Math.min(skipped, change.startsAt));
  }

  function isIdle(): boolean {
    const { world } = getBranch().snapshot;
    if (retries.areFutile) return true;
    // With manual delivery, a message that the script leaves in flight never arrives.
    return (world.delivery === 'manual' || !hasMessageInFlight(world)) && getPlan().change === null;
  }

  /** Must be called after the last answer, and after a retry that repeats another. */
  function checkRetries(): void {
    if (isGoingOn || getBranch().eventIndex < retries.leadTo) return;
    const stop = findNextStop(getBranch(), true);
    retries = { leadTo: stop?.step.eventIndex ?? 0, areFutile: stop === null };
  }

  /** Spares a busy run from looking ahead after every event. */
  function hasWorkLeft(): boolean {
    const { isScriptOver, eventIndex, snapshot } = getBranch();
    return !isScriptOver(eventIndex, snapshot) || hasBusyClient(snapshot.world);
  }

  return {
    reset(goesOn = false) {
      [plan, reading, isGoingOn, aimingMs] = [null, null, goesOn, 0];
      retries = { leadTo: 0, areFutile: false };
      milestones.reset(getState().captionTopic);
    },
    setLingering(ms) {
      lingerMs = ms;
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
    noteEvent() {
      const found = milestones.noteEvent();
      if (found === 'repeat' || (hasPart(found, 'answered') && !hasWorkLeft())) checkRetries();
      if (found && found !== 'repeat' && lingers()) return true;
      return retries.areFutile || (!hasWorkLeft() && isIdle());
    },
    getMilestone: milestones.getLatest,
    // An answer's caption is the outcome already.
    isOver: () =>
      isIdle() &&
      (!lingers() || milestones.isRead() || hasPart(milestones.getLatest(), 'answered')),
    isIdle,
  };
}
