import { type Micros, msToMicros } from '../../sim/time';
import type { Branch } from '../history/branch';
import {
  findNextChange,
  hasBusyClient,
  hasMessageInFlight,
  isRunning,
  type UpcomingChange,
} from '../history/visibleChanges';
import type { CaptionTopic, SessionState } from '../state/state';
import { getBusySpeed } from '../stops/busySpeed';
import type { Milestone } from '../stops/milestones';
import { isMilestone, isScriptMilestone } from '../stops/milestones';
import { findStopToPlay } from '../stops/rest';
import { MAX_WAIT_MS } from './leg';
import { createMilestonePacer } from './milestonePacer';
import { choosePace, isNarrated, type Pace } from './pace';
import { findIdleClient } from './requestSender';

/** Slows down a message under the pointer, so that it can be clicked. */
const HOVER_SPEED_FACTOR = 0.15;
/** Slows down all messages while the pointer moves among them, and for this long afterwards. */
const AIMING = { speedFactor: 0.3, ms: 500 };

/** Sets the pace of autoplay: messages at the chosen speed, waits quickly, and a stop when idle. */
export interface AutoplayPacer {
  /**
   * Must be called when the run has changed other than by playing on.
   * @param goesOn whether to go on through garbage collection and futile retries, instead of resting before them
   */
  reset(goesOn?: boolean): void;
  noteAiming(): void;
  /** Must be called after a request of Keep sending, in place of `noteEvent`. */
  noteRequest(): void;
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
  getState: () => Pick<
    SessionState,
    'speed' | 'hover' | 'lesson' | 'captionTopic' | 'keepsSending' | 'scenario'
  >,
  pacesStops: () => boolean,
  getCaption: (topic?: CaptionTopic) => string,
): AutoplayPacer {
  let plan: { branch: Branch; from: Micros; change: UpcomingChange | null } | null = null;
  let isGoingOn = false;
  /** The event of the next stop, as last looked up. Null once the run is known to rest. */
  let nextStopAt: number | null = 0;
  let aimingMs = 0;
  const milestones = createMilestonePacer(getBranch, getCaption);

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

  function getPace(): Pace {
    const saidAt = getBranch().slideEventIndexes[getState().lesson.slide];
    const isAtScriptCaption = isScriptMilestone(milestones.getLatest(), saidAt);
    return choosePace(getState(), { pacesStops: pacesStops(), isAtScriptCaption });
  }

  const isPaced = (): boolean => getPace() === 'reading';

  function isPointedAt(): boolean {
    const { hover } = getState();
    const { wires } = getBranch().snapshot.world;
    return hover?.kind === 'message' && wires.some(({ id }) => id === hover.id);
  }

  const hasRequestToCome = (): boolean =>
    getState().keepsSending && findIdleClient(getBranch().snapshot.world) !== undefined;

  function getFullSpeedTarget(now: Micros, elapsedMs: number): Micros {
    const { branch, from, change } = getPlan();
    const { world } = branch.snapshot;
    const { speed } = getState();
    // Only heartbeats are left of the recorded run, and the next request comes after them.
    if (!change && hasRequestToCome()) return branch.eventAt(branch.length)?.at ?? now;
    const usualSpeed = getPace() === 'busy' ? getBusySpeed(branch, speed, aimingMs > 0) : speed;
    const isHovered = isPointedAt();
    const target =
      now + msToMicros(elapsedMs * (isHovered ? speed * HOVER_SPEED_FACTOR : usualSpeed));
    if (!change || isHovered || hasMessageInFlight(world, (to) => isRunning(world, to)))
      return target;
    const skipped = now + ((change.startsAt - from) * elapsedMs) / MAX_WAIT_MS;
    return Math.max(target, Math.min(skipped, change.startsAt));
  }

  function isIdle(): boolean {
    if (hasRequestToCome()) return false;
    // Past the place where the run rests, there are no stops to go by.
    if (isGoingOn) return !hasMessageInFlight(getBranch().snapshot.world) && !getPlan().change;
    return nextStopAt === null;
  }

  /** Looking ahead is slow, so it is not repeated before the stop that it has found. */
  function lookForRest(): void {
    if (isGoingOn || nextStopAt === null || getBranch().eventIndex < nextStopAt) return;
    nextStopAt = findStopToPlay(getBranch())?.step.eventIndex ?? null;
  }

  /** Spares a busy run from looking ahead: a script goes on, and a client retries until that is futile. */
  function hasWorkLeft(): boolean {
    const { isScriptOver, eventIndex, snapshot, upcoming } = getBranch();
    if (hasRequestToCome()) return true;
    if (upcoming() === null) return false;
    return !isScriptOver(eventIndex, snapshot) || hasBusyClient(snapshot.world);
  }

  return {
    reset(goesOn = false) {
      plan = null;
      isGoingOn = goesOn;
      aimingMs = 0;
      nextStopAt = 0;
      milestones.reset(getState().captionTopic);
      lookForRest();
    },
    noteAiming() {
      aimingMs = AIMING.ms;
    },
    noteRequest() {
      plan = null;
      isGoingOn = false;
      nextStopAt = 0;
      milestones.reset('event');
    },
    isNarrating: () => isNarrated(getState()),
    getTarget(now, frameMs) {
      const elapsedMs = aimingMs > 0 ? frameMs * AIMING.speedFactor : frameMs;
      aimingMs -= frameMs;
      // A client's retries are no change if they reach nobody.
      if (nextStopAt !== null && !getPlan().change) lookForRest();
      if (!isPaced()) return isIdle() ? null : getFullSpeedTarget(now, elapsedMs);
      const travelMs = isPointedAt() ? elapsedMs * HOVER_SPEED_FACTOR : elapsedMs;
      const target = isIdle() ? null : milestones.travel(now, travelMs, getState().speed);
      milestones.read(frameMs);
      return target === undefined ? getFullSpeedTarget(now, elapsedMs) : target;
    },
    noteEvent() {
      const found = milestones.noteEvent();
      const isAtKnownStop = getBranch().eventIndex === nextStopAt;
      const mayRest = found === 'repeat' || !hasWorkLeft() || (isAtKnownStop && found === null);
      if (mayRest) lookForRest();
      if (isMilestone(found) && isPaced()) return true;
      return mayRest && isIdle();
    },
    getMilestone: milestones.getLatest,
    // A caption that is the outcome already can be read at rest.
    isOver: () =>
      isIdle() && (!isPaced() || milestones.isRead() || getCaption() === getCaption('outcome')),
    isIdle,
  };
}
